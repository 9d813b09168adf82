// SPDX-License-Identifier: Apache-2.0
// Dates of photos, of which only the year or the month may be known. No DOM.

/**
 * The known part of a photo's date: "1978", "1979-06" or "2025-07-12T10:05:00".
 * @param {{taken_at?: string|null, date_precision?: "month"|"year"}} photo
 */
export const knownDate = ({ taken_at: date, date_precision: precision }) =>
  date?.slice(0, precision && { year: 4, month: 7 }[precision]) ?? "";
