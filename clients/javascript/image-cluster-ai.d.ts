/** A failed request; `message` is the server's explanation. */
export class ImageClusterError extends Error {
    /** @param {Partial<api.Problem>} problem */
    constructor({ detail, status, field, limit }: Partial<api.Problem>);
    /** The HTTP status; 0 if there was no response. */
    status: number;
    /** The invalid option, parameter or field. */
    field: string;
    /** The exceeded limit, in bytes or images. */
    limit: number | undefined;
}
/** Connects to a server started with `image-cluster-ai serve`. */
export class Client {
    /**
     * @param {string} [url]
     * @param {{key?: string}} [options] `key` comes from `image-cluster-ai keys create`
     */
    constructor(url?: string, { key }?: {
        key?: string;
    });
    /**
     * Send any API request. Rejects with an ImageClusterError on failure.
     * @param {string} path such as "/v1/info"
     * @param {Request & Call} [request]
     * @returns {Promise<Response>}
     */
    request(path: string, { query, headers, body, ...others }?: Request & Call): Promise<Response>;
    /**
     * Group images.
     * @param {Iterable<Picture>} pictures
     * @param {Omit<api.ClusterForm, "files" | "url"> & Call & {onProgress?: (progress: api.Progress) => void}}
     *   [options] the fields of `POST /v1/cluster`
     * @returns {Promise<api.Result>}
     */
    cluster(pictures: Iterable<Picture>, { onProgress, signal, ...options }?: Omit<api.ClusterForm, "files" | "url"> & Call & {
        onProgress?: (progress: api.Progress) => void;
    }): Promise<api.Result>;
    /**
     * Compute the embeddings of images.
     * @param {Iterable<Picture>} pictures
     * @param {Pick<api.ClusterForm, "model"> & Call} [options]
     * @returns {Promise<api.Vectors>}
     */
    embed(pictures: Iterable<Picture>, { signal, ...options }?: Pick<api.ClusterForm, "model"> & Call): Promise<api.Vectors>;
    /**
     * Search the server's library by text.
     * @param {string} text
     * @param {Omit<api.SearchQuery, "text"> & Call} [options]
     * @returns {Promise<api.Found>}
     */
    search(text: string, { signal, ...query }?: Omit<api.SearchQuery, "text"> & Call): Promise<api.Found>;
    /**
     * Search the server's library by one of its images.
     * @param {string} image an `image_id`
     * @param {Omit<api.SimilarQuery, "image_id"> & Call} [options]
     * @returns {Promise<api.Found>}
     */
    similar(image: string, { signal, ...query }?: Omit<api.SimilarQuery, "image_id"> & Call): Promise<api.Found>;
    /**
     * Replace a key's secret, revoking the old one at once. Only admins can rotate other keys.
     * @param {string} key a key's name or id
     * @returns {Promise<api.RotatedKey>}
     */
    rotateKey(key: string): Promise<api.RotatedKey>;
    /**
     * The server's collections, oldest first.
     * @param {Call} [call]
     * @returns {Promise<Collection[]>}
     */
    collections(call?: Call): Promise<Collection[]>;
    /**
     * Open the collection with this name, or create it.
     * @param {string} name
     * @param {Omit<api.NewCollection, "name"> & Call} [options] used on creation: `settings` are grouping
     *   options, `folder` is a path on the server
     * @returns {Promise<Collection>}
     */
    openCollection(name: string, { signal, ...options }?: Omit<api.NewCollection, "name"> & Call): Promise<Collection>;
    #private;
}
/**
 * Images stored on the server, with their groups and the users' decisions. Images and groups are
 * identified by number. A decision applies to the revision that was read last. If the collection has
 * changed since, it fails with status 412: read again, then retry.
 */
export class Collection {
    /**
     * @param {Client} client
     * @param {string} id
     * @param {string} name
     */
    constructor(client: Client, id: string, name: string);
    id: string;
    name: string;
    /**
     * Upload images in batches within the server's limit, and wait until they are grouped.
     * @param {Iterable<Picture>} pictures
     * @param {JobCall} [call]
     * @returns {Promise<api.SentImages>} the new images' numbers, and the rejected files
     */
    add(pictures: Iterable<Picture>, call?: JobCall): Promise<api.SentImages>;
    /**
     * Rescan the folder, and wait until new images are grouped.
     * @param {JobCall} [call]
     * @returns {Promise<api.Job>}
     */
    update(call?: JobCall): Promise<api.Job>;
    /**
     * Set the folder's new path on the server, and update the collection.
     * @param {string} folder
     * @param {JobCall} [call]
     * @returns {Promise<api.Job>}
     */
    relocate(folder: string, call?: JobCall): Promise<api.Job>;
    /**
     * All images that pass the filters.
     * @param {api.ImagesQuery & Call} [filters]
     * @returns {Promise<api.CollectionImage[]>}
     */
    images(filters?: api.ImagesQuery & Call): Promise<api.CollectionImage[]>;
    /**
     * The images with a quality flag; `flag` narrows them down, as in "blurred,dark".
     * @param {api.IssuesQuery & Call} [filters]
     * @returns {Promise<api.CollectionImage[]>}
     */
    issues(filters?: api.IssuesQuery & Call): Promise<api.CollectionImage[]>;
    /**
     * All groups, each with its first `members`.
     * @param {api.GroupsQuery & Call} [options]
     * @returns {Promise<api.CollectionGroup[]>}
     */
    groups(options?: api.GroupsQuery & Call): Promise<api.CollectionGroup[]>;
    /**
     * The next best names for a group.
     * @param {number} group
     * @param {api.SuggestionsQuery} [query]
     * @param {Call} [call]
     * @returns {Promise<string[]>}
     */
    suggestions(group: number, query?: api.SuggestionsQuery, call?: Call): Promise<string[]>;
    /**
     * Add a grouping whose classes are the groups of another, by default the first. It learns from `decide`.
     * @param {{name?: string, grouping?: number} & JobCall} [options]
     * @returns {Promise<number>} the new grouping
     */
    useAsClasses({ name, grouping, ...call }?: {
        name?: string;
        grouping?: number;
    } & JobCall): Promise<number>;
    /**
     * The classes of a grouping by category, and the most useful questions. `decide` answers them.
     * @param {api.ReviewQuery} [query]
     * @param {Call} [call]
     * @returns {Promise<api.Review>}
     */
    review(query?: api.ReviewQuery, call?: Call): Promise<api.Review>;
    /**
     * Candidates for new classes: the two branches of a `group`, or else clusters of the images that fit no class.
     * @param {api.ReviewPartsQuery} [query]
     * @param {Call} [call]
     * @returns {Promise<api.ReviewParts["parts"]>}
     */
    parts(query?: api.ReviewPartsQuery, call?: Call): Promise<api.ReviewParts["parts"]>;
    /**
     * Sort images into the classes, without storing them.
     * @param {Iterable<Picture>} pictures
     * @param {api.ClassifierQuery & Omit<api.ClassifyForm, "files" | "url"> & Call} [options]
     * @returns {Promise<api.Result>}
     */
    classify(pictures: Iterable<Picture>, { grouping, signal, ...fields }?: api.ClassifierQuery & Omit<api.ClassifyForm, "files" | "url"> & Call): Promise<api.Result>;
    /**
     * The classifier. Saved as JSON, it is a file for `image-cluster-ai cluster --like`.
     * @param {api.ClassifierQuery} [query]
     * @param {Call} [call]
     * @returns {Promise<api.Classifier>}
     */
    classifier(query?: api.ClassifierQuery, call?: Call): Promise<api.Classifier>;
    /**
     * The albums, newest first. `decide` makes and changes them.
     * @param {Call} [call]
     * @returns {Promise<api.Album[]>}
     */
    albums(call?: Call): Promise<api.Album[]>;
    /**
     * An album with its images, in order.
     * @param {number} album
     * @param {Call} [call]
     * @returns {Promise<api.Album>}
     */
    album(album: number, call?: Call): Promise<api.Album>;
    /**
     * Similar images that are not in an album, the best first.
     * @param {number} album
     * @param {api.AlbumSuggestionsQuery} [query]
     * @param {Call} [call]
     * @returns {Promise<(api.CollectionImage & {score: number})[]>}
     */
    albumSuggestions(album: number, query?: api.AlbumSuggestionsQuery, call?: Call): Promise<(api.CollectionImage & {
        score: number;
    })[]>;
    /**
     * The themes with the numbers of their groups, the largest first. Empty if the grouping has none.
     * @param {api.ThemesQuery} [query]
     * @param {Call} [call]
     * @returns {Promise<api.CollectionTheme[]>}
     */
    themes(query?: api.ThemesQuery, call?: Call): Promise<api.CollectionTheme[]>;
    /**
     * Search by text or by example images.
     * @param {string | number[]} wanted a text, or image numbers
     * @param {Omit<api.SearchCollectionQuery, "text" | "images"> & Call} [options]
     * @returns {Promise<api.CollectionHits["images"]>}
     */
    search(wanted: string | number[], options?: Omit<api.SearchCollectionQuery, "text" | "images"> & Call): Promise<api.CollectionHits["images"]>;
    /**
     * Like `search`, with the words that were not understood and the number of pending candidates.
     * @param {string | number[]} wanted
     * @param {Omit<api.SearchCollectionQuery, "text" | "images"> & Call} [options]
     * @returns {Promise<api.CollectionHits>}
     */
    find(wanted: string | number[], { signal, ...options }?: Omit<api.SearchCollectionQuery, "text" | "images"> & Call): Promise<api.CollectionHits>;
    /**
     * Sets of near-duplicates, each with the one to keep.
     * @param {Call} [call]
     * @returns {Promise<api.DuplicateSets["sets"]>}
     */
    duplicates(call?: Call): Promise<api.DuplicateSets["sets"]>;
    /**
     * Shots of one scene taken seconds apart, each burst with its best shot.
     * @param {Call} [call]
     * @returns {Promise<api.Burst[]>}
     */
    bursts(call?: Call): Promise<api.Burst[]>;
    /**
     * The days, months or years that have images, the newest first; undated images come last.
     * @param {{by?: "day"|"month"|"year", members?: number, grouping?: number, hidden?: boolean, language?: string}} [query]
     * @param {Call} [call]
     * @returns {Promise<api.Timeline["periods"]>}
     */
    timeline(query?: {
        by?: "day" | "month" | "year";
        members?: number;
        grouping?: number;
        hidden?: boolean;
        language?: string;
    }, call?: Call): Promise<api.Timeline["periods"]>;
    /**
     * The users' decisions, oldest first.
     * @param {Call} [call]
     * @returns {Promise<api.Decision[]>}
     */
    decisions(call?: Call): Promise<api.Decision[]>;
    /**
     * Name, merge, split, hide groups and so on.
     * @param {api.NewDecision} decision
     * @returns {Promise<api.Decided>}
     */
    decide(decision: api.NewDecision): Promise<api.Decided>;
    /**
     * Undo the last decision.
     * @returns {Promise<api.Decided>}
     */
    undo(): Promise<api.Decided>;
    /**
     * Redo the last undone decision.
     * @returns {Promise<api.Decided>}
     */
    redo(): Promise<api.Decided>;
    /**
     * The caller's role, the owner, and the keys that it is shared with.
     * @param {Call} [call]
     * @returns {Promise<api.Access>}
     */
    access(call?: Call): Promise<api.Access>;
    /**
     * Give a key a role: "view" (the default; no hidden images), "read" or "write" shares it, "none" withdraws that, "owner" transfers it.
     * @param {string} key a key's name or id
     * @param {api.Role} [role]
     * @returns {Promise<api.Access>}
     */
    share(key: string, role?: api.Role): Promise<api.Access>;
    /** Delete the collection. The files in its folder are not touched. */
    remove(): Promise<void>;
    #private;
}
/**
 * An image: a File, content with a name, or a URL for the server to fetch.
 */
export type Picture = File | {
    name: string;
    data: Blob | BufferSource;
} | string;
/**
 * `signal` cancels the call.
 */
export type Call = {
    signal?: AbortSignal;
};
/**
 * `onProgress` receives the job's progress.
 */
export type JobCall = Call & {
    onProgress?: (job: api.Job) => void;
};
export type Request = {
    method?: string;
    query?: object;
    headers?: Record<string, string>;
    body?: FormData | object;
};
import type * as api from "./api.js";
