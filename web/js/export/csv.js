// A result document as a table (RFC 4180), the same as the program's own `--format csv`.

import { FLAGS } from "../insight/quality.js";

const HEADER = "path,cluster,description,probability,outlier_score,nearest_cluster,margin,noise,format," +
  "width,height,taken_at,error,duplicate_set,model,weights_sha256,tags,path_bytes,town,region,country,country_code," +
  `flags,${FLAGS.join(",")},theme`;

const ATTRIBUTES = ["kind", "colour", "material", "pattern"];

/** Spreadsheets run a text that begins so as a formula, quoted or not; some skip white space. */
const FORMULA = /^[=+\-@\t\r\n]/;

/** @param {string} text */
export function field(text) {
  const safe = FORMULA.test(text) ? `'${text}` : text;
  return /[,"\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** Nine digits; "" for what is not known. */
function real(value) {
  return Number.isFinite(value) ? String(Number(value.toPrecision(9))) : "";
}

function imageLine(image, cluster) {
  return [
    field(image.id), image.cluster, field(cluster.description ?? ""), real(image.probability),
    real(image.outlier_score), image.nearest_cluster ?? "", real(image.margin), image.noise ? 1 : 0,
    field(image.format ?? ""), image.width ?? "", image.height ?? "",
    field(image.taken_at ?? ""), "", image.duplicate_set ?? "",
  ].join(",");
}

function errorLine({ file, reason }) {
  return `${field(file)},,,,,,,,,,,,${field(reason)},`;
}

/** "dog 0.93; outdoors 0.88" */
function tagsOf({ tags = [] }) {
  return tags.map((tag) => `${tag.name} ${tag.certainty.toFixed(2)}`).join("; ");
}

/** The exact name in base64 where the first column does not have it. */
function pathBytes(id, { path_bytes: bytes }) {
  return bytes ?? (FORMULA.test(id)
    ? btoa(String.fromCharCode(...new TextEncoder().encode(id))) : "");
}

const placeOf = ({ place }) =>
  ["town", "region", "country", "country_code"].map((name) => field(place?.[name] ?? "")).join(",");

const qualityOf = ({ quality }) =>
  [field(quality?.flags.join("; ") ?? ""), ...FLAGS.map((flag) => quality?.scores[flag].toFixed(2) ?? "")].join(",");

/** @param {object} document a result document @returns {string} */
export function toCsv(document) {
  const { id = "", weights_sha256: hash = "" } = document.model ?? {};
  const model = `,${id},${hash},`;
  const hasConfirmed = document.images.some((image) => "confirmed" in image);
  const confirmed = (value) => (hasConfirmed ? `,${value}` : "");
  const own = document.images.some((image) => image.description !== undefined) ? ["description", ...ATTRIBUTES] : [];
  const described = (image) => own.map((name) => `,${field(image[name] ?? "")}`).join("");
  const lines = [
    ...document.images.map((image) =>
      `${imageLine(image, document.clusters[image.cluster])}${model}${tagsOf(image)},${
        pathBytes(image.id, image)},${placeOf(image)},${qualityOf(image)},${
        field(document.clusters[image.cluster].theme ?? "")}${confirmed(Number(image.confirmed))}${described(image)}`),
    ...(document.errors ?? []).map((error) =>
      `${errorLine(error)}${model},${pathBytes(error.file, error)},,,,,${qualityOf(error)},${confirmed("")}${described({})}`),
  ];
  return [HEADER + confirmed("confirmed") + (own.length > 0 ? `,image_description,${ATTRIBUTES}` : ""), ...lines].map((line) => `${line}\r\n`).join("");
}
