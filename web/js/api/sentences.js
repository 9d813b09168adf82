// What the server's English sentences mean. They come in errors, and also as the stored messages of jobs and the stored
// reasons of files, which have nothing but their text.

/**
 * By key of `error.reason` in the locales, the words that tell a sentence. `{name}` takes a value for the translation,
 * and `{_}` skips text. Earlier rows take their words first. tests/web/failure.test.mjs finds each in the server's source.
 * @type {Record<string, string[]>}
 */
export const SENTENCES = {
  // What a scan reports, and why a job fails
  folderGone: ["If it has moved, run"],
  diskAbsent: ["are missing from the folder: check that the disk is mounted", "as if its disk were not mounted",
    "Is its disk mounted?"],
  likeHidden: ["Hid {count} new photo{_} that may be copied or edited from a hidden photo: {name}. Check under"],
  private: ["Hid {count} photo{_}that Google Takeout marks as locked"],
  outside: ["Left out {count} file{_} that links lead to outside the folder"],
  removed: ["Removed {count} image{_} that the folder no longer has"],
  unreadable: ["{count} image{_} cannot be read. {_}"],
  noneRead: ["None of the {count} files could be read. The first is {name}: "],
  needsMemory: ["needs about {needed} MB of memory, and the limit is {limit} MB"],
  noMemory: ["Not enough memory for", "Out of memory.", "too low on memory"],
  // What the user typed or chose
  nameLength: ["must be {_}a string of 1 to", "A name must have 1 to", "needs a name of 1 to",
    "The text must be UTF-8 of at most"],
  noNames: ["needs at least one name", "The new class needs a name"],
  manyNames: ['takes up to {limit} names of up to {_} bytes; "{name}" is beyond that',
    'There can be {limit} classes with names of up to {_} bytes; "{name}" is beyond that'],
  longVocabulary: ["names: the limit is {limit}."],
  manyGroups: ["groups, but there can be only {limit} classes"],
  unknownWord: ['Unknown word "{name}"; did you mean "{other}"'],
  vagueName: ['The name "{name}" does not say what'],
  badOption: ['has the invalid value "{name}"'],
  needsModel: ["needs SigLIP", "need the default model or", "does not support text search"],
  needsFaces: ["To group by person, run"],
  noDate: ["has a full date to shift"],
  manyPhotos: ["Too many images: the limit is {limit}{_}", "A collection can have at most {limit} images"],
  folderTaken: ["A collection for {name} already exists"],
  folderInside: ["Choose a folder outside it"],
  noBin: ["The server has no bin"],
  noneMoved: ["No file of this collection was moved to"],
  // Rights and limits
  unknownKey: ["API key {name} not found"],
  notAllowed: ["admin rights", "is read-only.", "with your key view-only", "which the owner has not shared",
    "has not shared its people"],
  quota: ["daily image quota is used up"],
  noSpace: ["no disk space left", "Not enough disk space", "No space left on device", "QuotaExceededError"],
  denied: ["Permission denied", "Read-only file system", "NotAllowedError"],
  noFile: ["No such file or directory", "Not a directory", "It is no longer there"],
  download: ["cannot resolve the host name", "cannot connect;", "the connection timed out",
    "the connection was interrupted", "TLS verification failed", "The server returned {_} for",
    "The proxy in {_} returned", "HF_HUB_OFFLINE forbids"],
  badDownload: ["Checksum mismatch", "but the manifest expects", "The manifest expects"],
  // Why a file cannot be read
  empty: ["The file is empty"],
  noPhoto: ["is not in a recognised", "The video has no picture"],
  unsupported: ["not supported", "unsupported", "Unsupported"],
  largeFile: ["The file is larger than", "The image is {_} pixels; the limit is", "Decoding the image would take",
    "The video is longer than"],
  // Why a file was not moved
  lost: ["It was deleted, or is in a place that is not known"],
  keeper: ["is kept in its place", "was kept in its place"],
  inAlbum: ["It is in the album", "It was put in an album"],
  fileChanged: ["after it was set aside", "has changed since it was", "has changed since the last update",
    "The file has changed", "NotReadableError", "NotFoundError"],
  decideAgain: ["An earlier version set it aside"],
  placeTaken: ["already exists."],
  inUse: ["is still being written", "Another process is moving files", "is a symbolic link", "is a repository, a project",
    "is another program's library", "has a catalogue, which"],
  damaged: ["damaged", "truncated"],
};

const NUMBERS = ["count", "limit", "needed"];

/** @param {string} words */
function patternOf(words) {
  const literal = words.replace(/[.?]/g, "\\$&").replace(/\{_\}$/, ".*").replaceAll("{_}", ".*?");
  return new RegExp(literal.replace(/\{(\w+)\}/g, (_, name) => `(?<${name}>${NUMBERS.includes(name) ? "\\d+" : ".*?"})`));
}

/**
 * The known sentences of a text.
 * @param {string} text
 * @returns {{key: string, values: Record<string, string|number>}[]}
 */
export function meaningsOf(text) {
  let rest = text;
  return Object.entries(SENTENCES).flatMap(([key, all]) => {
    const found = all.map((words) => patternOf(words).exec(rest)).find(Boolean);
    if (!found) {
      return [];
    }
    rest = rest.replace(found[0], "");
    const values = Object.entries(found.groups ?? {}).map(([name, value]) => [name, NUMBERS.includes(name) ? Number(value) : value]);
    return [{ key, values: Object.fromEntries(values) }];
  });
}
