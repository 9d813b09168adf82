// The signs on buttons: strokes on a grid of 24, drawn for this page.

const PATHS = {
  add: "M12 5v14M5 12h14",
  album: "M6.5 4h13v16h-13a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2zM11.5 4v7l2.3-1.7L16 11V4",
  alert: "M12 4 2.8 19.5h18.4zM12 10v4.5M12 17.2v.1",
  alike: "M4 4h11v11H4zM9 19.5h10.5V9",
  alone: "M5 5h14v14H5zM12 12v.1",
  arrow: "M5 12h14m-6-6 6 6-6 6",
  back: "M19 12H5m6-6-6 6 6 6",
  camera: "M4 8h3.5L9 5.5h6L16.5 8H20v11H4zM12 16.5a3.2 3.2 0 1 0 0-6.4 3.2 3.2 0 0 0 0 6.4z",
  bin: "M5 7.5h14M10 7.5V5h4v2.5M7 7.5l.9 11.5h8.2L17 7.5",
  person: "M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM4.5 20a7.5 5.5 0 0 1 15 0",
  cards: "M4 4h7v7H4zM13 4h7v7h-7zM4 13h7v7H4zM13 13h7v7h-7z",
  check: "M5 12.5 10 17.5 19 7",
  close: "M6 6l12 12M18 6 6 18",
  download: "M12 4v11m-5-4.5 5 5 5-5M5 19.5h14",
  folder: "M3.5 18.5v-13h6l2 2.5h9v10.5z",
  heart: "M12 19.5 4.9 12.4a4.5 4.5 0 0 1 7.1-5.5 4.5 4.5 0 0 1 7.1 5.5z",
  hide: "M4.5 4.5l15 15M9.8 6.3c.7-.2 1.4-.3 2.2-.3 4.8 0 7.8 4.4 8.8 6-.5.8-1.5 2.3-3 3.6M6.7 7.8C5 9.2 3.8 11 3.2 12c1 1.6 4 6 8.8 6 1.7 0 3.1-.5 4.3-1.2",
  image: "M4 5h16v14H4zM4 16l4.5-4.5 4 4 2.5-2.5 5 5M15.5 9.3v.1",
  info: "M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18zM12 11v5.5M12 7.6v.1",
  keep: "M6.5 4.5h11v15L12 15.6l-5.5 3.9z",
  lasso: "M12 4c5 0 8.5 2.3 8.5 5.5S17 15 12 15s-8.5-2.3-8.5-5.5S7 4 12 4zM8 14.5c-2 1-2 3.5 0 3.5s2-2 .8-3.2M8 18c0 1.5-.5 2.5-2 3",
  left: "M14.5 5.5 8 12l6.5 6.5",
  map: "M3.5 6.5 9 4.5l6 2 5.5-2v13l-5.5 2-6-2-5.5 2zM9 4.5v13M15 6.5v13",
  more: "M6.2 12a.7.7 0 1 1-1.4 0 .7.7 0 0 1 1.4 0zM12.7 12a.7.7 0 1 1-1.4 0 .7.7 0 0 1 1.4 0zM19.2 12a.7.7 0 1 1-1.4 0 .7.7 0 0 1 1.4 0z",
  merge: "M4 6h4c4 0 4 6 8 6h4M4 18h4c4 0 4-6 8-6m1.5-3.5L21 12l-3.5 3.5",
  move: "M3.5 18.5v-13h6l2 2.5h9v10.5zM9 13.2h6m-2.3-2.4 2.4 2.4-2.4 2.4",
  gear: "M12 3l8 4.5v9L12 21l-8-4.5v-9zM12 9a3 3 0 1 0 0 6 3 3 0 0 0 0-6",
  options: "M4 8h8M17 8h3M14.5 5.5v5M4 16h3M12 16h8M9.5 13.5v5",
  pause: "M8.5 5.5v13M15.5 5.5v13",
  pencil: "M5 19l.8-3.6L16 5.2a1.9 1.9 0 0 1 2.8 2.8L8.6 18.2zM14 7.2l2.8 2.8",
  pin: "M8.5 4h7l-1 6.5 3 3h-11l3-3zM12 13.5V20",
  place: "M12 21c4-4.5 6.5-7.5 6.5-11a6.5 6.5 0 1 0-13 0c0 3.5 2.5 6.5 6.5 11zM12 10v.1",
  play: "M7.5 5v14L19 12z",
  redo: "M19.5 9.5H9a4.8 4.8 0 0 0 0 9.6h4M15.5 5.5l4 4-4 4",
  refresh: "M19.5 12a7.5 7.5 0 1 1-2.3-5.4M19.5 4v4.5H15",
  remove: "M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM8 12h8",
  right: "M9.5 5.5 16 12l-6.5 6.5",
  rows: "M4 5h9v5.5H4zM15.5 5H20v5.5h-4.5zM4 13.5h4.5V19H4zM11 13.5h9V19h-9z",
  search: "M10.8 17.5a6.7 6.7 0 1 0 0-13.4 6.7 6.7 0 0 0 0 13.4zM15.7 15.7l4.8 4.8",
  share: "M12 15V4M8 7.5l4-4 4 4M8 11H5.5v9h13v-9H16",
  sort: "M4 7h16M4 12h11M4 17h6",
  undo: "M4.5 9.5H15a4.8 4.8 0 0 1 0 9.6h-4M8.5 5.5l-4 4 4 4",
  calendar: "M4 6h16v14H4zM4 10.5h16M8 3.5v4M16 3.5v4",
  whole: "M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5",
  zoomIn: "M10.8 17.5a6.7 6.7 0 1 0 0-13.4 6.7 6.7 0 0 0 0 13.4zM15.7 15.7l4.8 4.8M10.8 8v5.6M8 10.8h5.6",
  zoomOut: "M10.8 17.5a6.7 6.7 0 1 0 0-13.4 6.7 6.7 0 0 0 0 13.4zM15.7 15.7l4.8 4.8M8 10.8h5.6",
};

/**
 * An inline SVG, hidden from screen readers: the button it is in has the name.
 * @param {keyof PATHS} name
 * @param {number} [size] in pixels
 * @returns {SVGSVGElement}
 */
export function icon(name, size = 20) {
  const space = "http://www.w3.org/2000/svg";
  const svg = document.createElementNS(space, "svg");
  const attributes = { class: "icon", viewBox: "0 0 24 24", width: size, height: size,
    "aria-hidden": "true", focusable: "false" };
  for (const [attribute, value] of Object.entries(attributes)) {
    svg.setAttribute(attribute, value);
  }
  const path = document.createElementNS(space, "path");
  path.setAttribute("d", PATHS[name]);
  svg.append(path);
  return svg;
}
