// Dates of photos, of which only the year or the month may be known. No DOM.

/**
 * @typedef {{taken_at?: string|null, date_precision?: "month"|"year", inferred_date?: string|null,
 *   camera?: string|null, latitude?: number, place?: object|null}} Photo
 */

const MAX_STRAY_MS = 31 * 24 * 3600 * 1000;
const MIN_LIBRARY = 50; // photos
const MIN_OCCASIONS = 5; // days
const MIN_OCCASION = 3; // photos of one day

/**
 * A photo's one date, its own or the one that the server inferred, as far as it is known:
 * "1978", "1979-06" or "2025-07-12T10:05:00".
 * @param {Photo} photo
 */
export const knownDate = ({ taken_at: date, date_precision: precision, inferred_date: inferred }) =>
  inferred ?? date?.slice(0, precision && { year: 4, month: 7 }[precision]) ?? "";

/**
 * An event's start, as in ica_period_find(): "2025-07-12T10:05"; "" without a date.
 * @type {(photos: Photo[]) => string}
 */
export function startOf(photos) {
  const dated = photos.filter((photo) => !photo.date_precision).flatMap(({ taken_at: date, camera, latitude, place }) => {
    const reliability = place || latitude !== undefined ? 2 : Number(Boolean(camera));
    const time = Date.parse(`${reliability ? date : date?.replace("T00:00:00", "T12:00:00")}Z`);
    return Number.isNaN(time) ? [] : [{ time, reliability }];
  }).sort((a, b) => a.time - b.time);
  if (dated.length === 0) {
    return photos.map(knownDate).filter(Boolean).sort()[0] ?? "";
  }
  const core = dated.reduce((best, one) => (one.reliability > best.reliability ? one : best));
  const { time } = dated.find((one) => one.time >= core.time - MAX_STRAY_MS) ?? core;
  return new Date(time).toISOString().slice(0, 16);
}

/**
 * Whether photos are a library of dated snapshots: most were taken a few at a time, on many days. A catalogue
 * is shot in a few days, and a dataset from the web has no dates, or another for each photo.
 * @param {{total: number, periods: {date: string|null, images: number}[]}} timeline by day
 */
export function areSnapshots({ total, periods }) {
  const occasions = periods.filter(({ date, images }) => date && images >= MIN_OCCASION);
  return total >= MIN_LIBRARY && occasions.length >= MIN_OCCASIONS
    && occasions.reduce((sum, { images }) => sum + images, 0) > total / 2;
}
