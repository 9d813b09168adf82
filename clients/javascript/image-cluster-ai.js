// SPDX-License-Identifier: Apache-2.0
// A client of the HTTP API for browsers and Node.js 26 or newer. Methods resolve to the server's
// responses, which are typed in api.d.ts and documented at the server's /docs.

/** @import * as api from "./api.js" */

/**
 * An image: a File, content with a name, or a URL for the server to fetch.
 * @typedef {File | {name: string, data: Blob | BufferSource} | string} Picture
 */

/**
 * `signal` cancels the call.
 * @typedef {{signal?: AbortSignal}} Call
 */

/**
 * `onProgress` receives the job's progress.
 * @typedef {Call & {onProgress?: (job: api.Job) => void}} JobCall
 */

/** @typedef {{method?: string, query?: object, headers?: Record<string, string>, body?: FormData | object}} Request */

const EVENTS = { accept: "text/event-stream" };
const PAGE = 1000; // list entries per request

/** A failed request; `message` is the server's explanation. */
export class ImageClusterError extends Error {
  /** @param {Partial<api.Problem>} problem */
  constructor({ detail = "", status = 0, field = "", limit }) {
    super(detail.includes(field) ? detail : `${field}: ${detail}`);
    this.name = "ImageClusterError";
    /** The HTTP status; 0 if there was no response. */
    this.status = status;
    /** The invalid option, parameter or field. */
    this.field = field;
    /** The exceeded limit, in bytes or images. */
    this.limit = limit;
  }
}

/**
 * Await a fetch or a stream read, converting the TypeError of a failed connection.
 * @template T
 * @param {Promise<T>} answer
 * @returns {Promise<T>}
 */
async function received(answer) {
  try {
    return await answer;
  } catch (error) {
    if (!(error instanceof TypeError)) {
      throw error;
    }
    const { message } = /** @type {Error} */ (error.cause ?? error);
    throw new ImageClusterError({ detail: `The server cannot be reached: ${message}` });
  }
}

/**
 * Pass server-sent events to `onEvent`, and resolve to its first result. The first event is "open"; no
 * event is missed after it.
 * @template T
 * @param {Response} response
 * @param {(name: string, data?: any) => T | undefined | Promise<T | undefined>} onEvent
 * @returns {Promise<T>}
 */
async function follow({ body }, onEvent) {
  const reader = /** @type {ReadableStream} */ (body).pipeThrough(new TextDecoderStream()).getReader();
  let name = "";
  let line = "";
  try {
    let found = await onEvent("open");
    while (!found) {
      const { done, value } = await received(reader.read());
      if (done) {
        throw new ImageClusterError({ detail: "The server closed the connection before the response was complete." });
      }
      const [end, ...others] = value.split("\n");
      line += end;
      for (const next of others) {
        if (line.startsWith("event: ")) {
          name = line.slice(7);
        } else if (line.startsWith("data: ")) {
          found ??= await onEvent(name, JSON.parse(line.slice(6)));
        }
        line = next;
      }
    }
    return found;
  } finally {
    await reader.cancel().catch(() => {}); // Cancelling a failed stream rejects too.
  }
}

/** The options that have a value. @type {(options?: object) => [string, string][]} */
const given = (options = {}) => Object.entries(options)
  .filter(([, value]) => value !== undefined).map(([name, value]) => [name, String(value)]);

/** @type {(pictures: Iterable<Picture>, options?: object) => FormData} */
function formOf(pictures, options) {
  const form = new FormData();
  for (const [name, value] of given(options)) {
    form.append(name, value); // `model` must precede the files.
  }
  for (const picture of pictures) {
    if (typeof picture === "string") {
      form.append("url", picture);
      continue;
    }
    const data = "data" in picture ? picture.data : picture;
    form.append("files", data instanceof Blob ? data : new Blob([data]), picture.name);
  }
  return form;
}

/** Connects to a server started with `image-cluster-ai serve`. */
export class Client {
  #url;
  #headers;

  /**
   * @param {string} [url]
   * @param {{key?: string}} [options] `key` comes from `image-cluster-ai keys create`
   */
  constructor(url = "http://127.0.0.1:8001", { key } = {}) {
    this.#url = url.replace(/\/$/, "");
    this.#headers = key && { authorization: `Bearer ${key}` };
  }

  /**
   * Send any API request. Rejects with an ImageClusterError on failure.
   * @param {string} path such as "/v1/info"
   * @param {Request & Call} [request]
   * @returns {Promise<Response>}
   */
  async request(path, { query, headers, body, ...others } = {}) {
    others.signal?.throwIfAborted(); // given a form and an aborted signal, fetch crashes Node.js 24
    const isForm = body instanceof FormData;
    const url = new URL(this.#url + path);
    url.search = String(new URLSearchParams(given(query)));
    const response = await received(fetch(url, {
      ...others,
      headers: { ...this.#headers, ...headers, ...(body && !isForm && { "content-type": "application/json" }) },
      body: isForm ? body : body && JSON.stringify(body),
    }));
    if (!response.ok) {
      const problem = await response.json().catch(() => ({ detail: `HTTP ${response.status}` }));
      throw new ImageClusterError({ status: response.status, ...problem });
    }
    return response;
  }

  /** @type {(path: string, request?: Request & Call) => Promise<any>} */
  async #read(path, request) {
    return received((await this.request(path, request)).json());
  }

  /**
   * Group images.
   * @param {Iterable<Picture>} pictures
   * @param {Omit<api.ClusterForm, "files" | "url"> & Call & {onProgress?: (progress: api.Progress) => void}}
   *   [options] the fields of `POST /v1/cluster`
   * @returns {Promise<api.Result>}
   */
  async cluster(pictures, { onProgress, signal, ...options } = {}) {
    const response = await this.request("/v1/cluster",
      { method: "POST", headers: EVENTS, body: formOf(pictures, options), signal });
    return follow(response, (name, data) => {
      if (name === "error") {
        throw new ImageClusterError(data);
      }
      if (name === "progress") {
        onProgress?.(data);
      }
      return name === "result" ? data : undefined;
    });
  }

  /**
   * Compute the embeddings of images.
   * @param {Iterable<Picture>} pictures
   * @param {Pick<api.ClusterForm, "model"> & Call} [options]
   * @returns {Promise<api.Vectors>}
   */
  embed(pictures, { signal, ...options } = {}) {
    return this.#read("/v1/embed", { method: "POST", body: formOf(pictures, options), signal });
  }

  /**
   * Search the server's library by text.
   * @param {string} text
   * @param {Omit<api.SearchQuery, "text"> & Call} [options]
   * @returns {Promise<api.Found>}
   */
  search(text, { signal, ...query } = {}) {
    return this.#read("/v1/search", { query: { text, ...query }, signal });
  }

  /**
   * Search the server's library by one of its images.
   * @param {string} image an `image_id`
   * @param {Omit<api.SimilarQuery, "image_id"> & Call} [options]
   * @returns {Promise<api.Found>}
   */
  similar(image, { signal, ...query } = {}) {
    return this.#read("/v1/similar", { query: { image_id: image, ...query }, signal });
  }

  /**
   * Replace a key's secret, revoking the old one at once. Only admins can rotate other keys.
   * @param {string} key a key's name or id
   * @returns {Promise<api.RotatedKey>}
   */
  rotateKey(key) {
    return this.#read("/v1/keys/rotate", { method: "POST", body: { key } });
  }

  /**
   * The server's collections, oldest first.
   * @param {Call} [call]
   * @returns {Promise<Collection[]>}
   */
  async collections(call) {
    const { collections } = await this.#read("/v1/collections", call);
    return collections.map((/** @type {api.Collection} */ { id, name }) => new Collection(this, id, name));
  }

  /**
   * Open the collection with this name, or create it.
   * @param {string} name
   * @param {Omit<api.NewCollection, "name"> & Call} [options] used on creation: `settings` are grouping
   *   options, `folder` is a path on the server
   * @returns {Promise<Collection>}
   */
  async openCollection(name, { signal, ...options } = {}) {
    /** @type {api.Collections} */
    const { collections } = await this.#read("/v1/collections", { signal });
    const named = collections.filter((one) => one.name === name);
    // Prefer the key's own collection to a shared one.
    const known = named.find(({ role }) => role === "owner") ?? named[0];
    if (known) {
      return new Collection(this, known.id, name);
    }
    const made = await this.#read("/v1/collections", { method: "POST", body: { name, ...options }, signal });
    return new Collection(this, made.id, name);
  }
}

/**
 * Images stored on the server, with their groups and the users' decisions. Images and groups are
 * identified by number. A decision applies to the revision that was read last. If the collection has
 * changed since, it fails with status 412: read again, then retry.
 */
export class Collection {
  #client;
  #path;
  #revision = "";

  /**
   * @param {Client} client
   * @param {string} id
   * @param {string} name
   */
  constructor(client, id, name) {
    this.#client = client;
    this.#path = `/v1/collections/${id}`;
    this.id = id;
    this.name = name;
  }

  /** @type {(path: string, request?: Request & Call) => Promise<any>} */
  async #read(path, request) {
    const response = await this.#client.request(this.#path + path, request);
    // A proxy that compresses an answer makes its ETag weak or adds a suffix; If-Match needs the original.
    this.#revision = response.headers.get("etag")?.replace(/^W\//, "").replace(/-\w+"$/, '"') ?? this.#revision;
    return received(response.json());
  }

  /** All entries of a paginated list. @type {(name: string, options?: object & Call) => Promise<any[]>} */
  async #list(name, { signal, ...query } = {}) {
    const all = [];
    let cursor = {};
    do {
      const page = await this.#read(`/${name}`, { query: { limit: PAGE, ...query, ...cursor }, signal });
      all.push(...page[name]);
      cursor = page.next && { cursor: page.next };
    } while (cursor);
    return all;
  }

  /** @type {(path: string, body?: object) => Promise<api.Decided>} */
  async #change(path, body) {
    if (!this.#revision) {
      await this.#read("");
    }
    return this.#read(path, { method: "POST", headers: { "if-match": this.#revision }, body });
  }

  /** Wait for a job to finish. @type {(job: api.Job, call: JobCall) => Promise<api.Job>} */
  async #finish({ id }, { onProgress, signal }) {
    const stream = await this.#client.request(`/v1/jobs/${id}/events`, { headers: EVENTS, signal });
    return follow(stream, async (event, data) => {
      const isJob = event === "progress" || event === "end";
      const job = isJob ? data : await (await this.#client.request(`/v1/jobs/${id}`, { signal })).json();
      if (job.state === "failed") {
        throw new ImageClusterError({ detail: job.message });
      }
      onProgress?.(job);
      return job.state === "done" || job.state === "cancelled" ? job : undefined;
    });
  }

  /**
   * Upload images in batches within the server's limit, and wait until they are grouped.
   * @param {Iterable<Picture>} pictures
   * @param {JobCall} [call]
   * @returns {Promise<api.SentImages>} the new images' numbers, and the rejected files
   */
  async add(pictures, call = {}) {
    const { signal } = call;
    const { limits } = await received((await this.#client.request("/v1/info", { signal })).json());
    const rest = [...pictures];
    /** @type {any[]} */
    const answers = [];
    do {
      const body = formOf(rest.splice(0, limits.max_images));
      answers.push(await this.#read("/images", { method: "POST", body, signal }));
    } while (rest.length);
    const last = answers[answers.length - 1];
    const lists = Object.keys(last).filter((name) => Array.isArray(last[name]));
    const joined = Object.fromEntries(lists.map((name) => [name, answers.flatMap((answer) => answer[name] ?? [])]));
    return { ...last, ...joined, job: await this.#finish(last.job, call) };
  }

  /**
   * Rescan the folder, and wait until new images are grouped.
   * @param {JobCall} [call]
   * @returns {Promise<api.Job>}
   */
  async update(call = {}) {
    return this.#finish(await this.#read("/update", { method: "POST", signal: call.signal }), call);
  }

  /**
   * Set the folder's new path on the server, and update the collection.
   * @param {string} folder
   * @param {JobCall} [call]
   * @returns {Promise<api.Job>}
   */
  async relocate(folder, call = {}) {
    await this.#read("", { signal: call.signal });
    await this.#read("", { method: "PATCH", headers: { "if-match": this.#revision }, body: { folder }, signal: call.signal });
    return this.update(call);
  }

  /**
   * All images that pass the filters.
   * @param {api.ImagesQuery & Call} [filters]
   * @returns {Promise<api.CollectionImage[]>}
   */
  images(filters) {
    return this.#list("images", filters);
  }

  /**
   * The images with a quality flag; `flag` narrows them down, as in "blurred,dark".
   * @param {api.IssuesQuery & Call} [filters]
   * @returns {Promise<api.CollectionImage[]>}
   */
  issues(filters) {
    return this.#list("images", { flag: "any", ...filters });
  }

  /**
   * All groups, each with its first `members`.
   * @param {api.GroupsQuery & Call} [options]
   * @returns {Promise<api.CollectionGroup[]>}
   */
  groups(options) {
    return this.#list("groups", options);
  }

  /**
   * The next best names for a group.
   * @param {number} group
   * @param {api.SuggestionsQuery} [query]
   * @param {Call} [call]
   * @returns {Promise<string[]>}
   */
  async suggestions(group, query, call) {
    return (await this.#read(`/groups/${group}/suggestions`, { ...call, query })).suggestions;
  }

  /**
   * Add a grouping whose classes are the groups of another, by default the first. It learns from `decide`.
   * @param {{name?: string, grouping?: number} & JobCall} [options]
   * @returns {Promise<number>} the new grouping
   */
  async useAsClasses({ name = "classes", grouping, ...call } = {}) {
    const { signal } = call;
    const settings = { classes_from: grouping || (await this.#read("", { signal })).groupings[0].id };
    const { id, job } = await this.#read("/groupings", { method: "POST", body: { name, settings }, signal });
    await this.#finish(job, call);
    this.#revision = "";
    return id;
  }

  /**
   * The classes of a grouping by category, and the most useful questions. `decide` answers them.
   * @param {api.ReviewQuery} [query]
   * @param {Call} [call]
   * @returns {Promise<api.Review>}
   */
  review(query, call) {
    return this.#read("/review", { ...call, query });
  }

  /**
   * Candidates for new classes: the two branches of a `group`, or else clusters of the images that fit no class.
   * @param {api.ReviewPartsQuery} [query]
   * @param {Call} [call]
   * @returns {Promise<api.ReviewParts["parts"]>}
   */
  async parts(query, call) {
    return (await this.#read("/review/parts", { ...call, query })).parts;
  }

  /**
   * Sort images into the classes, without storing them.
   * @param {Iterable<Picture>} pictures
   * @param {api.ClassifierQuery & Omit<api.ClassifyForm, "files" | "url"> & Call} [options]
   * @returns {Promise<api.Result>}
   */
  classify(pictures, { grouping, signal, ...fields } = {}) {
    return this.#read("/classify", { method: "POST", query: { grouping }, body: formOf(pictures, fields), signal });
  }

  /**
   * The classifier. Saved as JSON, it is a file for `image-cluster-ai cluster --like`.
   * @param {api.ClassifierQuery} [query]
   * @param {Call} [call]
   * @returns {Promise<api.Classifier>}
   */
  classifier(query, call) {
    return this.#read("/classifier", { ...call, query });
  }

  /**
   * The albums, newest first. `decide` makes and changes them.
   * @param {Call} [call]
   * @returns {Promise<api.Album[]>}
   */
  async albums(call) {
    return (await this.#read("/albums", call)).albums;
  }

  /**
   * An album with its images, in order.
   * @param {number} album
   * @param {Call} [call]
   * @returns {Promise<api.Album>}
   */
  album(album, call) {
    return this.#read(`/albums/${album}`, call);
  }

  /**
   * Similar images that are not in an album, the best first.
   * @param {number} album
   * @param {api.AlbumSuggestionsQuery} [query]
   * @param {Call} [call]
   * @returns {Promise<(api.CollectionImage & {score: number})[]>}
   */
  async albumSuggestions(album, query, call) {
    return (await this.#read(`/albums/${album}/suggestions`, { ...call, query })).images;
  }

  /**
   * The themes with the numbers of their groups, the largest first. Empty if the grouping has none.
   * @param {api.ThemesQuery} [query]
   * @param {Call} [call]
   * @returns {Promise<api.CollectionTheme[]>}
   */
  async themes(query, call) {
    return (await this.#read("/themes", { ...call, query })).themes;
  }

  /**
   * Search by text or by example images.
   * @param {string | number[]} wanted a text, or image numbers
   * @param {Omit<api.SearchCollectionQuery, "text" | "images"> & Call} [options]
   * @returns {Promise<api.CollectionHits["images"]>}
   */
  async search(wanted, options) {
    return (await this.find(wanted, options)).images;
  }

  /**
   * Like `search`, with the words that were not understood and the number of pending candidates.
   * @param {string | number[]} wanted
   * @param {Omit<api.SearchCollectionQuery, "text" | "images"> & Call} [options]
   * @returns {Promise<api.CollectionHits>}
   */
  find(wanted, { signal, ...options } = {}) {
    const query = typeof wanted === "string" ? { text: wanted } : { images: wanted.join() };
    return this.#read("/search", { query: { ...query, ...options }, signal });
  }

  /**
   * Sets of near-duplicates, each with the one to keep.
   * @param {Call} [call]
   * @returns {Promise<api.DuplicateSets["sets"]>}
   */
  async duplicates(call) {
    return (await this.#read("/duplicates", call)).sets;
  }

  /**
   * Shots of one scene taken seconds apart, each burst with its best shot.
   * @param {Call} [call]
   * @returns {Promise<api.Burst[]>}
   */
  async bursts(call) {
    return (await this.#read("/bursts", call)).bursts;
  }

  /**
   * The days, months or years that have images, the newest first; undated images come last.
   * @param {{by?: "day"|"month"|"year", members?: number, grouping?: number, hidden?: boolean, language?: string}} [query]
   * @param {Call} [call]
   * @returns {Promise<api.Timeline["periods"]>}
   */
  async timeline(query, call) {
    return (await this.#read("/timeline", { ...call, query })).periods;
  }

  /**
   * The users' decisions, oldest first.
   * @param {Call} [call]
   * @returns {Promise<api.Decision[]>}
   */
  async decisions(call) {
    return (await this.#read("/decisions", call)).decisions;
  }

  /**
   * Name, merge, split, hide groups and so on.
   * @param {api.NewDecision} decision
   * @returns {Promise<api.Decided>}
   */
  decide(decision) {
    return this.#change("/decisions", decision);
  }

  /**
   * Undo the last decision.
   * @returns {Promise<api.Decided>}
   */
  undo() {
    return this.#change("/undo");
  }

  /**
   * Redo the last undone decision.
   * @returns {Promise<api.Decided>}
   */
  redo() {
    return this.#change("/redo");
  }

  /**
   * The caller's role, the owner, and the keys that it is shared with.
   * @param {Call} [call]
   * @returns {Promise<api.Access>}
   */
  access(call) {
    return this.#read("/access", call);
  }

  /**
   * Give a key a role: "view" (the default; no hidden images), "read" or "write" shares it, "none" withdraws that, "owner" transfers it.
   * @param {string} key a key's name or id
   * @param {api.Role} [role]
   * @returns {Promise<api.Access>}
   */
  async share(key, role = "view") {
    const access = await this.#read("/access", { method: "POST", body: { key, role } });
    this.#revision = ""; // Sharing changes the revision.
    return access;
  }

  /** Delete the collection. The files in its folder are not touched. */
  async remove() {
    await this.#client.request(this.#path, { method: "DELETE" });
  }
}
