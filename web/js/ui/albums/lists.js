// The lists that fill themselves, and are shown like albums. The tab Photos leads to them.

/** By the last part of their address. @type {Record<string, {words: string, empty: string, sign: "heart"|"play", filter: object}>} */
export const LISTS = {
  favourites: { words: "find.favourites", empty: "albums.noFavourites", sign: "heart", filter: { favourite: true } },
  videos: { words: "albums.videos", empty: "albums.noVideos", sign: "play", filter: { media: "video" } },
};
