// SPDX-License-Identifier: Apache-2.0
// Made by tools/make_client_types.mjs.

export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description The progress of background embedding with a second model. It changes without a new revision, and is complete when `done` equals `total`. A grouping's `embeddings` setting can then use that model at no extra cost. */
        BackgroundPass: {
            /** @description The model's name. */
            model: string;
            /** @description Images that it has embedded, or cannot read. */
            done: number;
            /** @description The number of images in the collection. */
            total: number;
            /** @description Images that were readable at the last update, but not for this pass. */
            failed: number;
        };
        /** @description A date, place or kind of media that a text search understood. */
        SearchFilter: {
            /**
             * @description What it filters by.
             * @enum {string}
             */
            kind: "date" | "place" | "media";
            /** @description Its words as typed: `in dec 2025`. */
            text: string;
            /** @description As understood, in `language`: `December 2025`. */
            label: string;
            /** @description How many images pass this filter alone. */
            images: number;
            /** @description The text to search for without this filter. */
            text_without: string;
        };
        /** @description With `facets=true`. */
        Facets: {
            tags: components["schemas"]["Facet"];
            colours: components["schemas"]["Facet"];
            cameras: components["schemas"]["Facet"];
            towns: components["schemas"]["PlaceFacet"];
            regions: components["schemas"]["PlaceFacet"];
            countries: components["schemas"]["PlaceFacet"];
            /** @description Where photos were taken, the most frequent place first, 200 at most. `near` takes their latitude and longitude. */
            places: {
                /** @description Degrees. */
                latitude: number;
                /** @description Degrees. */
                longitude: number;
                /** @description The number of images taken there. */
                images: number;
                /** @description The number of one of them. */
                image: number;
            }[];
        };
        /**
         * @description Text search only; results are listed in this order. `unfiltered`: the image matches the words, but is not known to be from the date or place in them.
         * @enum {string}
         */
        Match: "confident" | "unfiltered" | "weak";
        /** @description Search results. */
        CollectionHits: {
            /** @description The dates and places in the text or in `filter`. Absent if there are none. */
            filters?: components["schemas"]["SearchFilter"][];
            /** @description With `filters`: the other words. If empty, a text search lists the matching images by date, each with score 1. */
            content?: string;
            /** @description With `filters`: how many images pass them all. */
            matching?: number;
            /** @description Words of the text that were not understood. They match names and keywords only, unless they are typos of known words. */
            unknown_words: string[];
            facets?: components["schemas"]["Facets"];
            /** @description Whether a higher `offset` gives further results. */
            has_more?: boolean;
            /** @description Whether `weaker=true` may give further results. */
            has_weaker?: boolean;
            /** @description How many of the best candidates SigLIP has yet to embed. Their scores are estimates. */
            pending: number;
            /** @description The images, as in the image list, each with its score. */
            images: (components["schemas"]["CollectionImage"] & {
                match?: components["schemas"]["Match"];
                /** @description If the text in the image matches: its best line, as plain text. */
                line?: string;
                /** @description In a text search, the probability that the image matches. In a search by image, or if the server's model has a text encoder, the cosine similarity of the two embeddings. */
                score: number;
            })[];
        };
        /** @description How well the groups and labels agree. */
        Agreement: {
            /** @description Adjusted Rand index: 1 for identical partitions, about 0 for random ones. */
            rand_index: number;
            /** @description The fraction of same-group pairs that share a label. */
            precision: number;
            /** @description The fraction of same-label pairs that share a group. */
            recall: number;
            /** @description Images that have the most frequent label of their group. */
            purity: number;
        };
        /** @description Folder names as labels. */
        Labels: {
            /** @description The total number. */
            labels: number;
            agreement: components["schemas"]["Agreement"];
            /** @description By number. */
            groups: {
                /** @description The group's number. */
                group: number;
                /** @description Its most frequent label. */
                label: string | null;
                /** @description The number of images in the group. */
                images: number;
                /** @description The number that have this label. */
                alike: number;
            }[];
            /** @description Typical images of each folder's class, to compare the doubts with; empty if there are no doubts. */
            examples: {
                /** @description The class. */
                label: string;
                /** @description The images nearest to its mean that are not in doubt. */
                images: number[];
            }[];
            /** @description The classes of folders and decisions, sorted. */
            classes: string[];
            /** @description Whether the top-level folders are splits, such as `train` and `test`. */
            has_splits: boolean;
            /** @description The number of images whose label may be wrong: those with a `certainty` of at least 0.05. */
            doubtful: number;
            /** @description Most confident first. */
            doubts: {
                /** @description The image's number. */
                image: number;
                /** @description Its path within the collection. */
                path: string;
                /** @description The class of its folder. */
                label: string | null;
                /** @description The class that a user chose or confirmed. */
                decided: string | null;
                /** @description Whether it is set aside. */
                excluded: boolean;
                /** @description The most likely of the other classes. */
                likely: string | null;
                /** @description The estimated probability that the label is wrong. */
                certainty: number;
            }[];
        };
        /** @description Images with their corrected labels. */
        Dataset: {
            /** @description Sorted by path; leaks by `duplicate_set` first. */
            images: {
                /** @description The image's number. */
                image: number;
                /** @description Its path within the collection. */
                path: string;
                /** @description The name of its split's folder. */
                split: string | null;
                /** @description Its class after corrections. */
                label: string | null;
                /** @description The class of its folder. */
                original_label: string | null;
                /**
                 * @description Only `kept` and `relabelled` images are exported.
                 * @enum {string}
                 */
                status: "kept" | "relabelled" | "excluded" | "hidden" | "unreadable" | "leak" | "duplicate" | "video";
                /** @description A number that it shares with its near-duplicates. */
                duplicate_set: number | null;
                /** @description Its unique, portable path in class folders; null if it is omitted. */
                target: string | null;
            }[];
        };
        /** @description Two groupings of the same images. */
        Comparison: {
            agreement: components["schemas"]["Agreement"];
            /** @description Corresponding groups; null if a group has no counterpart. */
            groups: {
                /** @description The group that took more than half of this group's images in a merge. It equals `after` if other groups brought more than half as many images as this one. */
                merged_into: number | null;
                /** @description The number of images that went to `merged_into`. */
                merged_images: number;
                /** @description A group of the first grouping. */
                before: number | null;
                /** @description A group of the second grouping. */
                after: number | null;
                /** @description Images in both. */
                images: number;
            }[];
            /** @description The images of `moved` whose group was merged into the one they are now in. */
            merged: number[];
            /** @description Images that moved away from their group. */
            moved: number[];
        };
        /** @description Images by capture date. */
        Timeline: {
            /** @description The number of images in all periods. */
            total: number;
            /** @description Newest first. */
            periods: {
                /** @description `2025-07-14`, `2025-07` or `2025`; null for the undated images. Images with only a month or a year have a period of their own. */
                date: string | null;
                /** @description The number of images. */
                images: number;
                /** @description The group of the period's middle photo, or of the nearest one that has a group. In a grouping by events, this is the day's event. */
                group: number | null;
                /** @description The town, or else the region or country, chosen in the same way. */
                place_name: string | null;
                /** @description Image numbers, the newest first. */
                members: number[];
                /** @description Those of `members` that have no date of their own, but one that their album or folder gives them. */
                inferred: number[];
            }[];
        };
        /** @description Image positions on the similarity map. */
        Map: {
            /** @description The image's number, x and y, from -1 to 1, and its group's number or null. */
            places: (number | null)[][];
        };
        /** @description Stored images, with their groups. */
        Collection: {
            /** @description Its number or id. */
            id: string;
            /** @description The name. */
            name: string;
            /** @description Its folder; null for a collection of uploads. */
            folder: string | null;
            /**
             * Format: date-time
             * @description Creation time, UTC.
             */
            created_at: string;
            /** @description The images: a count or a list. */
            images: number;
            /** @description Increases with each change. */
            revision: number;
            /** @description With `covers`: the cover image numbers of the first groups. */
            covers?: number[];
            /** @description With `covers`: the number of images that are neither hidden nor set aside. */
            shown_images?: number;
            role?: components["schemas"]["Role"];
            /** @description In the list of collections. The key that owns it; null if it was created without one. */
            owner?: components["schemas"]["KeyRole"] | null;
            /** @description In the list of collections. The keys that it is shared with. Only its owner and admins see keys other than their own. */
            shared_with?: components["schemas"]["KeyRole"][];
        };
        /**
         * @description What a key may do with a collection: view it without its hidden images (`view`), also see those (`read`), also change it (`write`), or also share, transfer and delete it (`owner`).
         * @enum {string}
         */
        Role: "none" | "view" | "read" | "write" | "owner";
        /**
         * @example {
         *       "path": "/photos",
         *       "images": 412,
         *       "partial": false,
         *       "folders": [
         *         {
         *           "name": "Lisbon",
         *           "images": 380,
         *           "partial": false
         *         }
         *       ]
         *     }
         */
        Folder: {
            /** @description The absolute path, without symbolic links. */
            path: string;
            /** @description The number of files named like images, at any depth. */
            images: number;
            /** @description Counting stopped after about a second, so there may be more. */
            partial: boolean;
            /** @description The subfolders. */
            folders: {
                /** @description The subfolder's name. */
                name: string;
                /** @description Its number of images. */
                images: number;
                /** @description Whether there may be more. */
                partial: boolean;
            }[];
        };
        KeyRole: {
            /** @description The key's id, which is not secret. */
            id: string;
            /** @description Its name; null if it was revoked. */
            name: string | null;
            role: components["schemas"]["Role"];
        };
        /** @description Who may use a collection. `role` is the caller's. */
        Access: {
            role: components["schemas"]["Role"];
            /** @description The key that owns it; null if it was created without one. */
            owner: components["schemas"]["KeyRole"] | null;
            /** @description The keys that it is shared with. Only its owner and admins see keys other than their own. */
            shared_with: components["schemas"]["KeyRole"][];
        };
        KeyChoice: {
            /** @description The name or id of a key: up to 63 bytes. */
            key: string;
        };
        RotatedKey: {
            /** @description The key's id, which is unchanged. */
            id: string;
            /** @description Its name. */
            name: string;
            /** @description What to send as `Authorization: Bearer` from now on. */
            secret: string;
        };
        NewRole: {
            /** @description The name or id of a key: up to 63 bytes. */
            key: string;
            role: components["schemas"]["Role"];
        };
        Collections: {
            /** @description Oldest first. */
            collections: components["schemas"]["Collection"][];
        };
        WholeCollection: {
            /** @description Its number or id. */
            id: string;
            /** @description The name. */
            name: string;
            /** @description Its folder; null for a collection of uploads. */
            folder: string | null;
            /**
             * Format: date-time
             * @description Creation time, UTC.
             */
            created_at: string;
            /** @description The images: a count or a list. */
            images: number;
            /** @description Increases with each change. */
            revision: number;
            /** @description Its groupings, in order. */
            groupings: components["schemas"]["Grouping"][];
            /** @description The id of the grouping that the page shows. It changes no default of the API. */
            chosen_grouping?: number | null;
            /** @description The models that have embedded images of the collection, by name. */
            models?: {
                /** @description The model's name. */
                name: string;
                /** @description Its version. */
                version: string;
                /** @description The hash of its weights. */
                weights_sha256: string;
            }[];
            /** @description The state of the collection's videos. */
            videos?: {
                /** @description Whether the folder's videos are to be included. */
                enabled: boolean;
                /** @description Whether this server has ffmpeg, which they need. */
                available: boolean;
                /** @description How many videos the last update left out. */
                skipped: number;
            };
            /** @description Whether faces are on, and the caller may see the people. */
            people?: boolean;
            /** @description Null without SigLIP, or with `--no-background-embedding`. */
            background?: components["schemas"]["BackgroundPass"] | null;
        };
        /** @description One way of grouping a collection. */
        Grouping: {
            /** @description Its number or id. */
            id: number;
            /** @description The name given by the user. */
            name: string | null;
            /** @description The options that were given. */
            settings: {
                [key: string]: string;
            };
            /** @description A sentence that explains how the groups were chosen. */
            reason: string | null;
            /** @description Whether its images need to be regrouped. */
            due: boolean;
            /** @description The groups: a count or a list. */
            groups: number;
        };
        /** @description The collection to create. */
        NewCollection: {
            /** @description The name. */
            name: string;
            /** @description A folder on the server; only for local clients. */
            folder?: string;
            /**
             * @description Grouping options, with the field names and defaults of `POST /v1/cluster`. `embeddings` names an installed model whose embeddings are used instead of those of the server's model. `into` and `vocabulary` may also be arrays of names.
             * @example {
             *       "strategy": "kmeans",
             *       "clusters": 12
             *     }
             */
            settings?: {
                [key: string]: string | number | boolean | string[];
            };
        };
        NewName: {
            /** @description The name. */
            name?: string;
            /** @description The folder's new path on the server. Only for a collection that has a folder. */
            folder?: string;
            /** @description Whether to include the folder's videos. Starts an update. */
            videos?: boolean;
            /** @description The id of the grouping that the page is to show. */
            chosen_grouping?: number;
        };
        NewGrouping: {
            /** @description The name. */
            name?: string;
            /**
             * @description Grouping options, with the field names and defaults of `POST /v1/cluster`. `embeddings` names an installed model whose embeddings are used instead of those of the server's model. `into` and `vocabulary` may also be arrays of names. `classes_from` is the id of a grouping whose groups become the classes, with their names and members. With `draft`, the id of another grouping or `labels`, they start from that instead, and keep the confirmed images of `classes_from`.
             * @example {
             *       "strategy": "kmeans",
             *       "clusters": 12
             *     }
             */
            settings?: {
                [key: string]: string | number | boolean | string[];
            };
            /** @description Instead of settings: predefined groups, for example from another program. Images not listed are ungrouped. */
            groups?: {
                /** @description The name. */
                name: string;
                /** @description Their numbers. */
                images: number[];
            }[];
        };
        GroupingChange: {
            /** @description The name. Not together with `groups`. */
            name?: string;
            /** @description All options, as for a new grouping. The page adds `slider`, which is only stored, and `stop_of`, the id of the grouping that this one shows at another stop of the slider. */
            settings?: {
                [key: string]: string | number | boolean | string[];
            };
            /** @description Only with `groups`: a sentence that explains how the groups were chosen. */
            reason?: string;
            /** @description The groups that a one-off run found with `settings`, to be stored as they are. Images not listed are ungrouped. */
            groups?: {
                /** @description The group's description. */
                name: string;
                /** @description The theme that it is listed under. */
                theme?: string;
                /** @description How well the description fits. */
                score?: number;
                /** @description The name is only a broad one: no specific name sets the group apart. */
                broad?: boolean;
                /** @description The cluster's `label_key`, which lets new images join the group by their subject. */
                label_key?: string;
                /** @description Their numbers, the most central first. */
                images: number[];
            }[];
        };
        Shots: {
            /** @description The images of each shot, hidden ones included. A gallery shows the first that it has. */
            shots: number[][];
            /** @description The visible images whose shot also has a hidden one. */
            hidden_twins: number[];
        };
        ExportFiles: {
            /** @description The screenshots, and the documents that are in a group of photos from other folders, if there are any. They may be private. */
            screenshots?: number[];
            /** @description The listed images that are the same shot as a hidden one, if there are any. */
            hidden_twins?: number[];
            /** @description Present if `files` includes any of `screenshots`. */
            warning?: string;
            /** @description Each image or video is followed by its related files. */
            files: {
                /**
                 * @description `related`: a sidecar, a raw file or the video of a Live Photo.
                 * @enum {string}
                 */
                kind: "image" | "video" | "related";
                /** @description Its path in the collection. */
                name: string;
                /** @description Its path in the export. */
                target: string;
                /** @description Where to download it, relative to the server. */
                url: string;
                /** @description The image that it is or belongs to. */
                image: number | null;
                /** @description The group whose folder it is in. */
                group: number | null;
                /** @description Bytes; 0 for an uploaded sidecar. */
                size: number;
                /** @description When it was modified or uploaded, in seconds since 1970. */
                mtime: number;
            }[];
        };
        CollectionUpdate: {
            /**
             * @description Drop missing images even if nearly all are missing. By default they are kept, in case a disk is not mounted.
             * @default false
             */
            forget_missing?: boolean;
            /**
             * @description Only follow edited and moved files, as before an export: add no picture, and drop none. `forget_missing` overrules it.
             * @default false
             */
            known_only?: boolean;
        };
        CollectionImage: {
            /** @description Its number or id. */
            id: number;
            /** @description Its path in the folder, or the name that it was uploaded with. */
            name: string;
            /** @description Hash of the file; for a video over 1 MiB, of its size and parts of it. */
            sha256: string;
            /** @description File size in bytes. */
            size: number;
            /** @description `jpeg`, `png`, ... */
            format: string | null;
            /** @description Pixels as stored. */
            width: number;
            /** @description Pixels as stored. */
            height: number;
            /** @description Present only for a video: its length in seconds. */
            duration?: number;
            /**
             * @description Present if only the month or the year is known. `taken_at` is then the start of that period.
             * @enum {string}
             */
            date_precision?: "month" | "year";
            /** @description Present only for an image without a date of its own: the date that its album or folder gives it, which events, the timeline and searches use. As much as is known: `2016`, `2016-10` or `2016-10-23T05:30:44`; null if there is none. Outliers lack it. */
            inferred_date?: string | null;
            /** @description Only in the image lists of a grouping by category: true if a user chose its class, false if that is predicted. */
            confirmed?: boolean;
            /** @description Local time of the camera. */
            taken_at: string | null;
            /** @description Whether a user has hidden it. */
            hidden?: boolean;
            /** @description When the file was last modified, or uploaded; ISO 8601 in UTC. */
            modified_at: string;
            /** @description Make and model. */
            camera: string | null;
            /** @description Where it was taken, WGS 84. The names are from GeoNames, and null on the open sea. */
            place: {
                /** @description Degrees, north is positive. */
                latitude: number;
                /** @description Degrees, east is positive. */
                longitude: number;
                /** @description The city rather than its district; null far from any town. */
                town?: string | null;
                /** @description The state or province. */
                region?: string | null;
                /** @description Its name. */
                country?: string | null;
                /** @description ISO 3166-1 alpha-2. */
                country_code?: string | null;
                /** @description The GeoNames id of the town, for the `place` filter. */
                town_id?: number | null;
                /** @description The GeoNames id of the region, for the `place` filter. */
                region_id?: number | null;
                /** @description The GeoNames id of the country, for the `place` filter. */
                country_id?: number | null;
            } | null;
            /** @description Stars; -1 = rejected, 0 = not rated. */
            rating: number;
            /** @description From the photo's metadata. */
            title: string | null;
            /** @description From the photo's metadata. */
            keywords: string[];
            /** @description What it shows, in English. */
            tags: string[];
            /** @description In the requested grouping. */
            group: number | null;
            /** @description In that group, the most typical image first; 0 without a group. */
            position: number;
            /** @description For comparing copies of one image; higher is sharper. */
            sharpness: number;
            /** @description Null if the image has not been measured. */
            quality: components["schemas"]["Quality"] | null;
            /** @description The colours of its subject. */
            colours: components["schemas"]["Colour"][];
            /** @description The name of the XMP sidecar that was uploaded with it. */
            sidecar: string | null;
            /** @description Why it cannot be read. */
            problem: string | null;
        };
        /** @enum {string} */
        Colour: "black" | "white" | "grey" | "red" | "orange" | "yellow" | "green" | "blue" | "purple" | "pink" | "brown";
        /** @enum {string} */
        QualityFlag: "blurred" | "dark" | "overexposed" | "blank" | "tiny" | "odd_aspect_ratio" | "foreign";
        /** @description Quality flags and scores. */
        Quality: {
            /** @description The faults with a score of 0.5 or more, except those that are usual in the set. */
            flags: components["schemas"]["QualityFlag"][];
            /** @description Higher is worse. */
            scores: {
                /** @description Out of focus or motion-blurred. */
                blurred: number;
                /** @description Underexposed. */
                dark: number;
                /** @description Washed out. */
                overexposed: number;
                /** @description One colour, or only noise. */
                blank: number;
                /** @description Too few pixels to be of use. */
                tiny: number;
                /** @description A narrow strip. */
                odd_aspect_ratio: number;
                /** @description Out of distribution: unlike the other images. */
                foreign: number;
            };
        };
        Issues: components["schemas"]["CollectionImages"] & {
            /** @description Images with each flag, regardless of `flag`. */
            counts: {
                [key: string]: number;
            };
            /** @description Images that the next update will measure. */
            unmeasured: number;
        };
        Outliers: {
            /** @description The images, as in the image list, each with its outlier score. */
            images: (components["schemas"]["CollectionImage"] & {
                /** @description How strongly its place is doubted: worth a look from 0.3; 1 for a foreign or blank image. */
                score: number;
                /** @description How far it is from its group, as a run's `outlier_score`; 1 for an ungrouped, foreign or blank image. */
                atypicality: number;
                /** @description The likeliest other group; null if there is none, or if its group is not judged, which happens beyond 500 groups. */
                nearest: number | null;
            })[];
        };
        /** @description The most frequent first, 200 at most. */
        Facet: {
            /** @description The tag or camera. */
            name: string;
            /** @description The number of matching images that have it. */
            images: number;
        }[];
        /** @description The most frequent first, 200 at most. */
        PlaceFacet: {
            /** @description Its GeoNames id, for the `place` filter. */
            id: number;
            /** @description In the requested language. */
            name: string;
            /** @description The number of matching images taken there. */
            images: number;
            /** @description The number of one of them. */
            image: number;
        }[];
        CollectionImages: {
            /** @description The number of images in the collection. */
            total: number;
            /** @description The number of matching images on all pages. */
            found: number;
            facets?: components["schemas"]["Facets"];
            /** @description The images: a count or a list. */
            images: components["schemas"]["CollectionImage"][];
            /** @description The cursor of the next page. */
            next: string | null;
        };
        SentImages: {
            /** @description Numbers of the new images, in the order of the files. */
            images: number[];
            /** @description Rejected files, with reasons. */
            errors: {
                /** @description The name. */
                name: string;
                /** @description The reason, as a sentence. */
                reason: string;
            }[];
            job: components["schemas"]["Job"];
        };
        CollectionGroup: {
            /** @description Its number or id. */
            id: number;
            /** @description Its name; null without a description. */
            name: string | null;
            /** @description Whether a user named it. */
            named_by_user: boolean;
            /** @description A longer description by the user. */
            description: string | null;
            /** @description The theme that it is listed under; null if the grouping has no themes. */
            theme: string | null;
            /** @description The images: a count or a list. */
            images: number;
            /** @description How many of them have a quality flag. They are the last members. */
            flagged: number;
            /** @description The cover image. */
            cover: number;
            /** @description Whether it is hidden. */
            hidden: boolean;
            /** @description Whether it is pinned to the top. */
            pinned: boolean;
            /** @description How well its images support the program's name for it, 0 to 1. */
            score: number | null;
            /** @description The name is only a broad one: no specific name sets the group apart. */
            broad?: boolean;
            /** @description When its oldest photo was taken, in the camera's local time. Events ignore dates from a clock that is more than a month off. */
            first_taken_at: string | null;
            /** @description When its newest photo was taken, in the camera's local time. */
            last_taken_at: string | null;
            /** @description Its first images, the most typical first. */
            members: number[];
        };
        CollectionGroups: {
            /** @description The total number. */
            total: number;
            /** @description The groups: a count or a list. */
            groups: components["schemas"]["CollectionGroup"][];
            /** @description With `hidden`, on the first page: the numbers of all hidden images. */
            hidden_images?: number[];
            /** @description Ungrouped images, up to `members` of them; only on the first page. */
            ungrouped: number[];
            /** @description The cursor of the next page. */
            next: string | null;
        };
        CollectionTheme: {
            /** @description Its name, which identifies it. */
            description: string;
            /** @description The number of images in its groups. */
            n_images: number;
            /** @description The numbers of its groups, in the order of the group list. */
            groups: number[];
        };
        NameSuggestions: {
            /** @description The next best names, best first. */
            suggestions: string[];
        };
        UngroupedImages: {
            /** @description The images that are in no group. */
            images: {
                /** @description The image's number. */
                id: number;
                /** @description What it shows; empty with the describer `none`. */
                description: string;
                /** @description The theme that it is listed under; null for "Other photos", or if there are no themes. */
                theme?: string | null;
            }[];
        };
        CollectionThemes: {
            /** @description The largest first. */
            themes: components["schemas"]["CollectionTheme"][];
        };
        GroupingJob: {
            /** @description Its number or id. */
            id: number;
            job: components["schemas"]["Job"];
        };
        Decision: {
            /** @description Its number or id. */
            id: number;
            kind: components["schemas"]["DecisionKind"];
            /** @description The group's number. */
            group: number | null;
            /** @description The kinds `album-...` only: the album's number. */
            album?: number;
            /** @description `album-move` only: the image that the others were put before. */
            before?: number;
            /** @description What the decision applies to. */
            images: number[];
            /** @description `cull` only: for each of `images`, the image that is kept in its place. */
            instead?: number[];
            /** @description `theme` only: the theme that was renamed. */
            theme?: string;
            /** @description A name or a description. */
            text: string | null;
            /**
             * Format: date-time
             * @description The time, UTC.
             */
            decided_at: string;
            /** @description Whether it was undone. */
            undone: boolean;
            /** @description Whether it was undone and can still be redone. */
            redoable: boolean;
            /** @description Whether it applies to the current first grouping. */
            holds: boolean;
            /** @description The groups that a merge took, or the other class of `differ`. */
            groups?: number[];
            /** @description As it was sent. A key that may only view does not get it. */
            note?: string;
            /**
             * @description Present if the decision made its group.
             * @enum {string}
             */
            into?: "new";
            /** @description Whether it is undone and redone with the decision before it, as one step. */
            continues: boolean;
        };
        /** @description A named, ordered list of images. */
        Album: {
            /** @description Its number. */
            id: number;
            /** @description Its name. */
            name: string;
            /** @description The number of its images. */
            size: number;
            /** @description Its first image. */
            cover: number | null;
            /** @description The earliest date of its images, which may be only a month or a year. */
            first_taken_at: string | null;
            /** @description The latest date of its images. */
            last_taken_at: string | null;
            /** @description Its images, in order. The list of albums leaves them out. */
            images?: number[];
        };
        Albums: {
            /** @description Newest first. */
            albums: components["schemas"]["Album"][];
        };
        /** @description One person, with some of their faces. */
        Person: {
            /** @description Its id. */
            id: number;
            /** @description The person's name. */
            name: string | null;
            /** @description How many images show the person. */
            images: number;
            /** @description The id of a face. */
            cover: number;
            /** @description Up to six faces. */
            examples: number[];
            /** @description Whether the person is hidden. */
            hidden: boolean;
        };
        /**
         * @description `auto` reads the images that look like screenshots, documents or signs.
         * @enum {string}
         */
        TextMode: "off" | "auto" | "all";
        /** @description The images whose text is to be read. */
        TextChange: {
            mode: components["schemas"]["TextMode"];
        };
        /** @description The mode and the progress of reading the text in images. */
        TextState: {
            mode: components["schemas"]["TextMode"];
            /** @description Whether the server has Tesseract. */
            available: boolean;
            /** @description Images that were read, skipped or unreadable. */
            done: number;
            /** @description All images; 0 while the mode is `off`. */
            total: number;
        };
        /** @description What one image shows. The attributes are in English, and present only if they are sure. */
        ImageDescription: {
            /**
             * @description Empty if nothing is recognised.
             * @example red knitted turtleneck
             */
            description: string;
            /** @description The noun of `description`. */
            kind?: string;
            /** @description The subject's colour. */
            colour?: string;
            /** @description Its material. */
            material?: string;
            /** @description Its pattern. */
            pattern?: string;
        };
        /** @description The text in one image. */
        ImageText: {
            /** @description Plain text, from top to bottom. Empty if the image has none or was not read. */
            lines: string[];
        };
        People: {
            /** @description Whether faces are on. */
            enabled: boolean;
            /** @description Whether keys other than the owner see the people. */
            shared: boolean;
            /** @description Whether faces are still being found or grouped. */
            working: boolean;
            /** @description Images that were analysed. */
            done: number;
            /** @description All images. */
            total: number;
            /** @description Images that could not be read; they are tried again. */
            failed: number;
            /** @description Without strangers. */
            people: components["schemas"]["Person"][];
        };
        PeopleChange: {
            /** @description Whether faces are on. */
            enabled?: boolean;
            /** @description Whether keys other than the owner see the people. */
            shared?: boolean;
        };
        PeopleQuestions: {
            /** @description The pairs. */
            questions: {
                person: components["schemas"]["Person"];
                other: components["schemas"]["Person"];
            }[];
        };
        Face: {
            /** @description Its id. */
            id: number;
            /** @description The image's number. */
            image: number;
            /** @description Left, top, width and height, as fractions of the upright image. */
            box: number[];
            /** @description The person's id. */
            person: number;
            /** @description The person's name. */
            name: string | null;
        };
        Faces: {
            /** @description Ordered by image. */
            faces: components["schemas"]["Face"][];
        };
        /**
         * @description The kind of decision.
         * @enum {string}
         */
        DecisionKind: "gather" | "name" | "describe" | "cover" | "hide" | "pin" | "distinct" | "keep" | "label" | "fits" | "cull" | "fine" | "theme" | "date" | "place" | "favourite" | "album-add" | "album-move" | "album-remove" | "album-name" | "album-delete" | "person-name" | "person-merge" | "person-distinct" | "person-remove" | "person-hide" | "person-cover" | "split" | "differ" | "doubt";
        Decisions: {
            /** @description Oldest first. */
            decisions: components["schemas"]["Decision"][];
        };
        NewDecision: {
            /** @description `gather` puts images and whole groups into one group: a merge, a move or, with `into`, a split. In a grouping by category, gathered `images` are confirmed and never move again, and `text` names a new class; `split` makes the class `text` from `images` without confirming them, and `differ` says that `group` and `groups` are not the same class. `doubt` says that the classes of `images` are wrong, so that the review asks about them first. `name`, `describe`, `cover`, `hide` and `pin` apply to a group. `hide` hides its images in every grouping, and also takes `images` without a group. `distinct` marks images as not duplicates of each other. `keep` keeps them and marks their other copies as redundant. `label` records whether their folder is right. `fits` confirms that outliers belong to their group. `cull` keeps images or sets them aside, according to `instead`. `fine` dismisses their quality flags. `theme` renames `theme` to `text`, which merges the two if that theme exists, or moves `group` to the theme `text`. `date` and `place` correct when and where `images` and the images of `groups` were taken; a job then updates the events. `favourite` marks `images` as favourites, which clean-up never suggests, and brings back those that are set aside. `album-add` appends `images` to `album`, or to a new album named `text`. `album-move` puts them before the image `before`, `album-remove` takes them out, `album-name` renames the album to `text`, and `album-delete` deletes it. */
            kind: components["schemas"]["DecisionKind"];
            /**
             * @description The grouping that the group numbers refer to; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description The affected group. */
            group?: number;
            /** @description `theme`: the theme to rename, instead of `group`. */
            theme?: string;
            /**
             * @description `gather`: a new group, or none, instead of `group`.
             * @enum {string}
             */
            into?: "new" | "none";
            /** @description `gather`: groups to merge in; `differ`: the other class. */
            groups?: number[];
            /** @description Up to 2,000 bytes in any form, which are stored and listed with the decision. The page keeps its words for Undo here. Not for decisions about people. */
            note?: string;
            /**
             * @description Join the step of the last decision, so that one undo takes both back. That one must not be undone, and neither may be about people. Send a revision in `If-Match`, not `*`, so that you get 412 if somebody else's decision has come between.
             * @default false
             */
            continues?: boolean;
            /**
             * @description In a grouping by category: whether to learn before replying. Send false with all but the last of several answers.
             * @default true
             */
            follow?: boolean;
            /** @description `gather`, `name`, `theme`: the decision was made earlier, on groups that the collection need not have, such as those of a one-off run. This is the highest image number at that time. Its group is then described by `witnesses` and `group_size`; without `group`, it gets a new number. A merge lists all of its `images`, and in `groups` those emptied groups that have a number. */
            last_image?: number;
            /** @description With `last_image`: an even sample of the images that the group had. */
            witnesses?: number[];
            /** @description With `last_image`: how many images the group had. Required unless there is `into` or `theme`. */
            group_size?: number;
            /** @description `gather`, `split`, `distinct`, `keep`, `label`, `fits`, `cull`, `fine`, `date`, `place`, `favourite`, `album-...`: the affected images; `cover`: the cover image. */
            images?: number[];
            /** @description `cull`: for each of `images`, the image that is kept in its place: itself if it stays, another one that stays by this decision, or 0 for none. Without it, all are set aside. */
            instead?: number[];
            /** @description `name`, `describe`: the new text; omit it to restore the generated one. `split`, `gather`: the name of the new class. `label`: `class:NAME`, `right` (the folder's class) or `wrong` (the suggested class); omit it to clear the verdict. `theme`: the name of a theme, up to 127 bytes. `date`: `1978`, `1979-06`, `1979-06-15`, `1979-06-15 14:30`, or a shift such as `-1y2d3h4m5s`. `place`: a town such as `Lagos, Portugal`, or `LATITUDE, LONGITUDE`; it is stored as coordinates. */
            text?: string;
            /** @description The kinds `album-...`: the album. Without it, `album-add` makes one. */
            album?: number;
            /** @description `album-move`: an image of the album. Without it, the images go to the end. */
            before?: number;
            /** @description The kinds `person-...`: the person to name, merge into, tell apart, take faces from, hide or give a cover. */
            person?: number;
            /** @description `person-merge`, `person-distinct`: the other person. */
            other?: number;
            /** @description `person-remove`, `person-cover`: faces of the person. */
            faces?: number[];
            /**
             * @description `hide`, `person-hide`, `pin`, `favourite`: false takes it back.
             * @default true
             */
            on?: boolean;
        };
        Decided: {
            /** @description The collection's new revision. */
            revision: number;
            /** @description The group's number. */
            group: number | null;
            /** @description After an undo or a redo, if files of the photos that are no longer set aside were away: how many have been moved back, and which could not be. Only a key with admin rights moves them. */
            files?: components["schemas"]["MoveOutcome"];
            /** @description In a grouping by category: the other images that moved. One undo takes them back too. */
            followers?: {
                /** @description Its number. */
                image: number;
                /** @description Its new class, if it fits one. */
                group: number | null;
            }[];
            /** @description The kinds `album-...` only: the album's number. */
            album?: number;
        };
        Review: {
            /** @description The grouping that the questions are about. Pass it on with each answer. */
            grouping: number;
            /** @description The collection's revision. */
            revision: number;
            /** @description The number of images. */
            images: number;
            /** @description How many of them were answered. */
            confirmed: number;
            /** @description The estimated number of wrong classes; null until there are enough answers. */
            errors_left: number | null;
            /** @description How many images fit no class. */
            unsorted: number;
            /** @description All classes, including empty ones. */
            classes: {
                /** @description The number of its group. */
                id: number;
                /** @description Its name. */
                name: string;
                /** @description Its number of images. */
                size: number;
                /** @description How many of them were answered. */
                confirmed: number;
                /** @description Up to four images. */
                examples: number[];
            }[];
            /** @description Unconfirmed images that are not set aside: the doubted ones, then the most useful. */
            questions: {
                /** @description Its number. */
                image: number;
                /** @description Its class, if it fits one. */
                group: number | null;
                /** @description Whether a decision of the kind `doubt` lists it. */
                doubted: boolean;
                /** @description Up to three classes, the likeliest first. */
                likely: {
                    /** @description The class. */
                    group: number;
                    /** @description The chance that it is right. */
                    chance: number;
                }[];
            }[];
            /** @description Classes that may be the same, the likeliest first. Answer with `gather` or `differ`. */
            pairs: number[][];
        };
        ReviewParts: {
            /** @description Each could be a class. */
            parts: {
                /** @description The most typical first. */
                images: number[];
            }[];
        };
        /** @description Groups as a file, which sorts later images into them if it is given as `like`. */
        Classifier: {
            /** @description The version of the file format: 1. */
            format: number;
            /** @description The models that it needs. */
            models: {
                /** @description Its name. */
                name: string;
                /** @description The hash of its weights. */
                weights_sha256: string;
            }[];
            /** @description The length of their embeddings together. */
            dimensions: number;
            /** @description The checksum of all `numbers`. */
            sha256: string;
            /** @description The groups that it sorts into. */
            classes: {
                /** @description Its name. */
                name: string;
                /** @description What was learnt, in base64. */
                numbers: string;
            }[];
        };
        ClassifyForm: {
            /** @description The images. */
            files?: string[];
            /** @description Images for the server to fetch. */
            url?: string[];
            /** @description The language of "Other photos" and of places. */
            language?: string;
            /** @description Also describe each image. */
            describe_images?: boolean;
            /** @description Add contact sheets to the response. It must precede the first file. */
            sheets?: boolean;
            /**
             * @description Which images get a `thumbnail`.
             * @enum {string}
             */
            thumbnails?: "none" | "foreign" | "all";
        };
        /** @description A number of images, and their size. */
        CleanUpTally: {
            /** @description The number of images. */
            images: number;
            /** @description Their total size. */
            size_bytes: number;
        };
        /** @description One value for each section of the clean-up. */
        CleanUpSections: {
            duplicates: components["schemas"]["CleanUpTally"];
            bursts: components["schemas"]["CleanUpTally"];
            bad_shots: components["schemas"]["CleanUpTally"];
        };
        /** @description `suggested` includes `certain`; the rest is worth a look. */
        CleanUp: {
            aside: components["schemas"]["CleanUpTally"];
            suggested: components["schemas"]["CleanUpSections"];
            certain: components["schemas"]["CleanUpSections"];
        };
        /** @description In a section that is true, the photos that are only worth a look are set aside too. */
        CleanUpChoice: {
            /** @description Accept every suggested copy. */
            duplicates?: boolean;
            /** @description Accept every suggested frame of a burst. */
            bursts?: boolean;
            /** @description Accept every suggested bad shot. */
            bad_shots?: boolean;
        };
        MovedPhotos: {
            /** @description The collection's photos in `folder`; null without that parameter. */
            in_folder: number | null;
            /** @description Those in the bin; null if the server has no bin. */
            in_bin: number | null;
        };
        MoveOrder: {
            /** @description `bin`, or the absolute path of a folder outside the collection's. It is created if necessary. */
            place: string;
            /**
             * @description Undo all of the collection's moves to that place.
             * @default false
             */
            back?: boolean;
        };
        /** @description Other ways to sort the images, each a value for `by`, such as "kind of damage". A result has them only with the describer `openai`. */
        SuggestedBy: string[];
        /** @description How many photos have been moved, and which files could not be. */
        MoveOutcome: {
            /** @description How many photos were moved, not counting their related files. */
            photos: number;
            /** @description How many files stayed where they were. */
            failed: number;
            /** @description The first 100 of those. */
            failures: {
                /** @description Relative to the folder that the file is in. */
                path: string;
                /** @description Why it stayed. */
                reason: string;
            }[];
            /** @description The id of the job that updates the collection; null if none was queued. */
            job: string | null;
        };
        CleanUpReview: {
            /** @description The sets of copies, bursts and bad shots. */
            questions: components["schemas"]["CleanUpQuestion"][];
            /** @description All images suggested for setting aside. A spare copy in a burst may appear twice. */
            suggested: number[];
            /** @description The set-aside images whose files, and those kept in their place, are unchanged. */
            removable: {
                /** @description The number of the image. */
                image: number;
                /** @description The image kept in its place, or 0. */
                instead: number;
            }[];
        };
        CleanUpQuestion: {
            /**
             * @description The section that it belongs to.
             * @enum {string}
             */
            section: "duplicates" | "bursts" | "bad_shots";
            /** @description The shots to choose from. */
            shots: {
                /** @description Files that stay or go together. */
                images: number[];
                /** @description The user's decision, or else the suggestion. */
                keep: boolean;
                /** @description A file is missing, or has changed since the last update. */
                changed: boolean;
                /** @description It is suggested, but is in an album that the kept shot is not in, or the reverse. */
                album?: boolean;
                /** @description For a copy that is suggested to stay beside the best one: what it has that the best lacks. */
                differences?: ("look" | "raw" | "edit" | "frame" | "resolution" | "format" | "size" | "content" | "date" | "camera" | "place" | "marks" | "notes" | "companions" | "split" | "link")[];
                /** @description All but `video` protect a shot from being suggested. */
                traits: ("chosen" | "described" | "edited" | "series" | "video" | "library")[];
            }[];
            /** @description The first image of the best shot; 0 for a bad shot. */
            best: number;
            /** @description The merits of the best shot, or the flags of a bad one. */
            because: string[];
            /** @description Whether a user has answered it. */
            decided: boolean;
        };
        Bursts: {
            /** @description By camera and time. */
            bursts: components["schemas"]["Burst"][];
        };
        Burst: {
            /** @description All its files, in capture order. */
            images: number[];
            /** @description The same files, by shot. A shot's main image is followed by its raw file, edits and copies. */
            shots: number[][];
            /** @description The main image of the best shot. */
            best: number;
            /** @description Why the other shots are worse; empty if all are equally good. */
            because: ("rating" | "sharpness" | "exposure")[];
            /** @description The files to keep: those of the best shot, and of shots that are marked or part of a series. */
            suggested: number[];
            /** @description Those that are not set aside. Empty until a `cull` decision covers every shot. */
            kept: number[];
            /** @description Those whose files are missing, or have changed since the last update. */
            changed: number[];
        };
        DuplicateSets: {
            /** @description Largest first. */
            sets: {
                /** @description The most typical first. */
                images: number[];
                /** @description The best copy. Others may need to be kept too: see `suggested`. */
                best: number;
                /** @description The images to keep unless a user decides otherwise: the best copy, other versions, copies with something unique, links, and those in `changed`. Only the rest are redundant. */
                suggested: number[];
                /** @description Those whose files are missing, or are not the ones that were compared. */
                changed: number[];
                /** @description The images chosen by a `keep` or `cull` decision, plus changed files and links, which must stay. Empty without such a decision, or if another copy was added since. */
                kept: number[];
                /** @description Why the other copies are worse. */
                because: ("original" | "colour" | "sharpness" | "resolution" | "format" | "compression" | "date" | "metadata" | "companions")[];
            }[];
        };
        /** @description Background work on a collection. */
        Job: {
            /** @description Its number or id. */
            id: string;
            /** @description The collection's id. */
            collection: string;
            /**
             * @description The job's state.
             * @enum {string}
             */
            state: "waiting" | "running" | "done" | "failed" | "cancelled";
            /** @description `finding`, `embedding`, `clustering` or `describing`. */
            stage: string | null;
            /** @description Completed steps of the stage; when the job is done, the files that it has read. */
            done: number;
            /** @description The number of steps in the stage; 0 if not yet known. */
            total: number;
            /** @description The reason for a failure, or a notice. */
            message: string | null;
            /**
             * Format: date-time
             * @description Creation time, UTC.
             */
            created_at: string;
            /**
             * Format: date-time
             * @description When it last changed, UTC.
             */
            changed_at: string;
        };
        Jobs: {
            /** @description Newest first. */
            jobs: components["schemas"]["Job"][];
        };
        CollectionForm: {
            /** @description The images, one part for each. Its file name is the image's name; a part without one is called `image`. */
            files?: string[];
            /** @description URLs for the server to fetch, one per part. The URL, without its query string, is the image's name. */
            url?: string[];
            /** @description XMP sidecars, each in a part before its image. Their date, place, title and keywords override those in the image. */
            sidecars?: string[];
        };
        /** @description The images of one request. */
        ClusterImagesForm: {
            /** @description The images, one per part. The part's file name is the image's id in the response; a repeated name becomes `name (2).jpg`, and a missing name `image`. The format is detected from the content, never from the name or Content-Type. */
            files: string[];
        } & {
            [key: string]: unknown;
        };
        /** @description The images and options of one request. Each option is a plain-text part of at most 1 KiB, given at most once, anywhere in the form unless it says otherwise. Omitted options use this server's defaults, which are shown here. */
        ClusterForm: {
            /** @description The images, one per part. The part's file name is the image's id in the response; a repeated name becomes `name (2).jpg`, and a missing name `image`. The format is detected from the content, never from the name or Content-Type. */
            files?: string[];
            /** @description URLs for the server to fetch, one per part. The URL is the image's id in the response. Only hosts in `--url-hosts` are allowed. */
            url?: string[];
            /**
             * @description Clustering algorithm: `auto` needs no tuning; `hdbscan` is density-based; `agglomerative` merges the nearest groups; `kmeans` makes a given number of groups; `poc` matches the proof of concept (many small groups); `events` finds trips and occasions by date and place. `agglomerative` and `kmeans` find the number of groups themselves if none is given.
             * @default auto
             * @enum {string}
             */
            strategy?: "auto" | "hdbscan" | "agglomerative" | "kmeans" | "poc" | "events";
            /**
             * @description For auto, agglomerative, kmeans: number of groups; 0 chooses it automatically. An ungrouped image counts as a group. There are never more groups than distinct images.
             * @default 0
             */
            clusters?: number;
            /**
             * @description Make the groups finer (up to 1, one per image) or coarser (down to -1, a single group). With `events`, 0.25 gives days and 0.5 moments.
             * @default 0
             */
            granularity?: number;
            /**
             * @description For hdbscan: minimum number of images in a group.
             * @default 5
             */
            min_cluster_size?: number;
            /**
             * @description For hdbscan: higher values leave more images ungrouped; 0 uses the minimum group size.
             * @default 0
             */
            min_samples?: number;
            /**
             * @description For hdbscan: `eom` prefers large stable groups, `leaf` many fine ones.
             * @default eom
             * @enum {string}
             */
            cluster_selection_method?: "eom" | "leaf";
            /**
             * @description For hdbscan: do not split groups closer than this cosine distance.
             * @default 0
             */
            cluster_selection_epsilon?: number;
            /**
             * @description For hdbscan, poc: nearest-neighbour search: `exact` compares every pair of images, `approximate` is much faster and finds most neighbours; `auto` is exact up to 150,000 images.
             * @default auto
             * @enum {string}
             */
            neighbours?: "auto" | "exact" | "approximate";
            /**
             * @description For kmeans: random seed. The same seed always gives the same groups.
             * @default 0
             */
            seed?: number;
            /**
             * @description For agglomerative: how to measure the distance between groups: mean, maximum or Ward's method.
             * @default average
             * @enum {string}
             */
            linkage?: "average" | "complete" | "ward";
            /**
             * @description For agglomerative: merge groups up to this cosine distance (`ward`: cost) instead of down to a number of groups; negative values disable it. The cost is the increase in squared distances to the group means. For two images it equals their cosine distance, and it grows with group size.
             * @default -1
             */
            distance_threshold?: number;
            /**
             * @description For auto, hdbscan, agglomerative, kmeans, poc: what to do with ungrouped images: keep each on its own, collect them in one last group, or assign each to its nearest group.
             * @default singletons
             * @enum {string}
             */
            noise?: "singletons" | "group" | "assign";
            /**
             * @description Maximum cosine distance between near-duplicate candidates (re-saved, resized, slightly cropped or mirrored copies); 0 disables detection.
             * @default 0.2
             */
            duplicate_threshold?: number;
            /**
             * @description How to name groups: `concepts` is fast and uses a few words; `cascade` improves those names with SigLIP, as far as the effort allows; `zero-shot` uses the model's own text encoder; `auto` is `zero-shot` if the model has one, else `cascade` if SigLIP is installed, else `concepts`; `smolvlm`, if installed, captions a few images per group in English; `openai` lets a captioning server name all groups together, and merges those with the same name; `none` skips naming. `smolvlm` takes a second or more for each group.
             * @default auto
             * @enum {string}
             */
            describer?: "auto" | "cascade" | "concepts" | "zero-shot" | "smolvlm" | "openai" | "none";
            /**
             * @description Language of the group names.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /**
             * @description Whether "name" in JSON output is a group's number or its description.
             * @default number
             * @enum {string}
             */
            cluster_name?: "number" | "text";
            /**
             * @description How many images SigLIP looks at, if it is installed: `quick` none, `normal` up to 640, `best` all. `auto` is up to 10,000; it is `normal` in a request without progress events, and `quick` with the describers `concepts` and `none`.
             * @default auto
             * @enum {string}
             */
            effort?: "auto" | "quick" | "normal" | "best";
            /**
             * @description List the groups under themes; `auto` does so for large, varied sets. With `off`, names have no say in which groups the strategy `auto` finds.
             * @default auto
             * @enum {string}
             */
            themes?: "auto" | "on" | "off";
            /**
             * @description What to group by: `subject`, `colour`, `setting`, `activity`, `style`, `time-of-day` or `person`; `subject,colour` nests one in another. With a captioning server, also any words, such as `kind of damage`.
             * @default subject
             */
            by?: string;
            /**
             * @description What all images show, as a plural such as `coffee leaves`; every name then fits it.
             * @default
             */
            subject?: string;
            /**
             * @description Sort into your own groups, such as `receipts, pets, whiteboards`. Names are separated by commas or by line breaks. On the command line, a value that names a file, such as `names.txt` or `classes.csv`, is read from it.
             * @default
             */
            into?: string;
            /** @description Names to prefer, such as a list of species. A file with up to 20,000 names, or the names themselves, separated by commas or by line breaks. Unlike `into`, it forces no image into them. It needs SigLIP. */
            vocabulary?: string;
            /**
             * @description Embedding model from `/v1/models`: a name, or `name@version`. Defaults to the model in `/v1/info`. It must precede the first file, because images are embedded while the upload is still in progress.
             * @example efficientnet-lite2
             * @example efficientnet-lite2@1
             */
            model?: string;
            /** @description Describe the given groups instead of clustering: `3,2` means that the first three images form one group and the next two another. Up to 800 sizes, which with `ungrouped` must add up to the number of images. */
            group_sizes?: string;
            /**
             * @description How many images follow those of `group_sizes`, and are in no group.
             * @default 0
             */
            ungrouped?: number;
            /**
             * @description Add contact sheets of the groups to the response, as `sheets`. It must precede the first file, because the files have to be kept for it.
             * @default false
             */
            sheets?: boolean;
            /**
             * @description Also describe each image, in `images[].description`.
             * @default false
             */
            describe_images?: boolean;
            /**
             * @description Add a classifier of the groups to the response, as `classifier`.
             * @default false
             */
            save_classifier?: boolean;
            /** @description Sort the images into the groups of an earlier `classifier`, sent as JSON. */
            like?: string;
            /**
             * @description With `like`, start groups for kinds of images that the classifier lacks.
             * @default false
             */
            new_groups?: boolean;
            /**
             * @description In an event stream, send the groups with provisional names as a `preview` event before a slower describer starts.
             * @default false
             */
            preview?: boolean;
            /**
             * @description Which images get a `thumbnail` in the response: `none`; `foreign`, those in formats that browsers cannot show, such as HEIC and TIFF; or `all`.
             * @default none
             * @enum {string}
             */
            thumbnails?: "none" | "foreign" | "all";
        };
        /** @description The response to `POST /v1/cluster`: the groups, and the hierarchy that they were cut from. */
        Result: components["schemas"]["Groups"] & {
            /** @description Null for more than 50,000 images. */
            hierarchy: components["schemas"]["Hierarchy"] | null;
        };
        /** @description Images in groups. Each image that could be read is in exactly one cluster; the others are in `errors`. */
        Groups: {
            /** @description The table of contents of a varied set: larger themes first, but "Other photos" last. Each cluster is in exactly one. Omitted if the result has no themes. */
            themes?: components["schemas"]["ClusterTheme"][];
            /** @description The groups: larger ones first (with the strategy `events`, older ones), unclustered ones last. */
            clusters: components["schemas"]["Cluster"][];
            /** @description The images that could be read, in the order they were sent. */
            images: components["schemas"]["Image"][];
            /** @description The files that could not be read, in the order they were sent. */
            errors: components["schemas"]["FileError"][];
            /** @description Sets of near-duplicates, such as re-saved, resized, slightly cropped or mirrored copies of a photo. Each set lists ids, most central first; larger sets come first. An image is in at most one set, regardless of its group. */
            near_duplicates: string[][];
            /** @description The best copy of each set in `near_duplicates`, in the same order. */
            best_copies: {
                /** @description Its id. */
                id: string;
                /** @description Other images of the set to keep: other versions, and copies with something unique. Absent if there are none. */
                also_keep?: string[];
                /** @description Why the other copies are worse: they are edits or developed from a raw file, have lost their colours, are upscaled and blurred, have fewer pixels, use a lossier format, are smaller files of the same format, lack the capture date, have less metadata, or lack related files. Empty if all are equivalent. */
                because: ("original" | "colour" | "sharpness" | "resolution" | "format" | "compression" | "date" | "metadata" | "companions")[];
            }[];
            /** @description Options that had no effect, such as those that the strategy does not use. */
            warnings: {
                /** @description The name of the field. */
                option: string;
                /** @description A human-readable explanation, in English. */
                message: string;
            }[];
            model: components["schemas"]["Model"];
            /**
             * @description The strategy that ran.
             * @enum {string}
             */
            strategy: "auto" | "hdbscan" | "agglomerative" | "kmeans" | "poc" | "events";
            /** @description The requested granularity. */
            granularity: number;
            /** @description Whether approximate nearest-neighbour search was used, as it is for large inputs. */
            approximate: boolean;
            /** @description The fraction of the true nearest neighbours that were found: 1, or an estimate from a sample if `approximate` is true. */
            recall: number;
            /** @description The requested maximum cosine distance between near-duplicates; `0` means that detection was disabled. */
            duplicate_threshold: number;
            /** @description A sentence or two in the requested `language`: what the strategy chose and why. */
            reason: string;
            suggested_by?: components["schemas"]["SuggestedBy"];
            /**
             * @description The requested describer.
             * @enum {string}
             */
            describer: "auto" | "cascade" | "concepts" | "zero-shot" | "smolvlm" | "openai" | "none";
            /**
             * @description The requested language.
             * @enum {string}
             */
            language: "en" | "pt" | "es";
            /** @description How many images SigLIP embedded as the second model. Absent if both counts are 0. */
            siglip?: {
                /** @description The images that it embedded. */
                seen: number;
                /** @description The images that the effort `auto` left out for speed, which makes the groups less accurate: those beyond 640 in a request without progress events, or all with the describers `concepts` and `none`. The effort `best` skips none. */
                skipped: number;
            };
            /** @description Contact sheets as a `data:` URL, if the field `sheets` asked for them. A row's number is its index in `clusters`, or in `group_sizes` if that was given. */
            sheets?: string;
            classifier?: components["schemas"]["Classifier"];
            timings: components["schemas"]["Timings"];
        };
        /** @description A heading over related clusters. */
        ClusterTheme: {
            /** @description Its name, such as "Dogs". */
            description: string;
            /** @description Its clusters, as ascending indices into the result's `clusters`. */
            clusters: number[];
        };
        /** @description A group of images. */
        Cluster: {
            /** @description The group's number, which is its index in `clusters`. With `cluster_name=text`, its description if it has one. */
            name: number | string;
            /** @description The ids of its images, the most central first. */
            image_ids: string[];
            /** @description A few words on what its images have in common; empty if no description was found or no describer ran. */
            description: string;
            /** @description Why the requested describer failed for this group, so that `concepts` was used instead; otherwise `null`. */
            description_note: string | null;
            /** @description The `description` of its theme; `null` if the result has no themes. */
            theme: string | null;
            /** @description How many images it has. */
            size: number;
            /** @description The id of its most central image, which is the cover. */
            medoid: string;
            /** @description Ids of images that show how varied the group is: the medoid, then each time the member farthest from those already listed. */
            representatives: string[];
            /** @description The group's stability, as measured by the strategy; higher is more stable. Comparable only within one response. */
            persistence: number;
            /** @description Whether this is not a real group, but an ungrouped image or the set of all of them. With the strategy `events`, the undated images. */
            unclustered: boolean;
            /** @description Only with the strategy `events`: when the event began, in the camera's local time. */
            first_taken_at?: string | null;
            /** @description Only with the strategy `events`: when it ended. */
            last_taken_at?: string | null;
            /** @description How well the images support the description. */
            score: number;
            /** @description The name is only a broad one: no specific name sets the group apart. */
            broad?: boolean;
            /** @description Only if its images were sorted by names: an opaque key to pass on when the group is stored in a collection. */
            label_key?: string;
            /** @description The next best names, best first. */
            suggestions?: string[];
            /** @description The concepts behind the description, strongest first. */
            evidence: {
                /** @description In plain English, singular. */
                concept: string;
                /** @description Its support in the group. */
                weight: number;
            }[];
        };
        /** @description An image and its group assignment. */
        Image: {
            /** @description The file's name, made unique and valid UTF-8. */
            id: string;
            path_bytes?: components["schemas"]["PathBytes"];
            /** @description The index in `clusters` of the group that it is in. */
            cluster: number;
            /** @description How strongly it belongs to its group; 0 for an ungrouped image. After classifying, the chance that its class is right. */
            probability: number;
            /** @description Null if the image has not been measured. */
            quality?: components["schemas"]["Quality"] | null;
            /** @description How unusual it is in its group: 0 is typical, towards 1 an outlier. */
            outlier_score: number;
            /** @description The index of the nearest other group; null if there is none. Unclustered ones do not count. */
            nearest_cluster: number | null;
            /** @description The mean cosine distance to the nearest other group, minus that to the rest of its own group (0 for an image on its own). Near 0 means between the two; below 0 means nearer to the other. Null if there is no other group. */
            margin: number | null;
            /** @description Whether the strategy left it ungrouped. The `noise` option decides where it is listed. */
            noise: boolean;
            /** @description The detected format: one of `formats` in `GET /v1/info`. */
            format: string;
            /** @description Pixels as stored, before its orientation is applied. */
            width: number;
            /** @description Pixels as stored, before its orientation is applied. */
            height: number;
            /** @description Present only for a video: its length in seconds. */
            duration?: number;
            /**
             * @description Present if only the month or the year is known. `taken_at` is then the start of that period.
             * @enum {string}
             */
            date_precision?: "month" | "year";
            /** @description Present only for an image without a date of its own: the date that its album or folder gives it, which events, the timeline and searches use. As much as is known: `2016`, `2016-10` or `2016-10-23T05:30:44`. */
            inferred_date?: string;
            /**
             * @description When the photo was taken, in the camera's local time, according to the file; null if unknown.
             * @example 2024-05-01T10:20:30
             */
            taken_at: string | null;
            /**
             * @description The camera. This and the fields up to `keywords` are present only if the file has them.
             * @example Canon EOS 80D
             */
            camera?: string;
            /** @description Where the photo was taken, in degrees north (WGS 84). */
            latitude?: number;
            /** @description The same, in degrees east. */
            longitude?: number;
            /** @description The names of that position from GeoNames, in the result's `language`. Missing on the open sea. */
            place?: {
                /** @description The city rather than its district; null far from any town. */
                town: string | null;
                /** @description The state or province. */
                region: string | null;
                /** @description Its name. */
                country: string | null;
                /** @description ISO 3166-1 alpha-2. */
                country_code: string | null;
            };
            /** @description The title in the photo's metadata. */
            title?: string;
            /** @description The keywords in the photo's metadata. */
            keywords?: string[];
            /** @description The index in `near_duplicates` of the set that it is in; null if it is in none. */
            duplicate_set: number | null;
            /** @description The SHA-256 of the uploaded file, which identifies it regardless of name. */
            sha256: string;
            /**
             * @description What this image shows, if the field `describe_images` asked for it. Empty if nothing is recognised.
             * @example red knitted turtleneck
             */
            description?: string;
            /** @description The noun of `description`, in English. Like the next three, it is present only if it is sure. */
            kind?: string;
            /** @description The subject's colour, in English. */
            colour?: string;
            /** @description Its material, in English. */
            material?: string;
            /** @description Its pattern, in English. */
            pattern?: string;
            /** @description What it shows, the most certain first, then `person`, `photo`, `drawing`, `document`, `screenshot`, `outdoors` or `indoors`, `day` or `night` if recognisable. Always in English; empty for models without classes. */
            tags: {
                /**
                 * @description In the singular.
                 * @example dog
                 */
                name: string;
                /** @description Its probability. */
                certainty: number;
            }[];
            /**
             * @description Present only if the file had a problem but could still be read.
             * @example The file is truncated; the readable part was used.
             */
            note?: string;
            /** @description Only if requested: an upright JPEG of at most 320 pixels a side as a `data:` URL. */
            thumbnail?: string;
        };
        /** @description The original file name, in base64. Present only if the id differs from it, because the name is not UTF-8 or not unique. */
        PathBytes: string;
        /** @description A file that could not be read. The other images were still grouped. */
        FileError: {
            /** @description Its id, formed like an image's id. */
            file: string;
            path_bytes?: components["schemas"]["PathBytes"];
            /** @description A human-readable error message. */
            reason: string;
            /**
             * @description A machine-readable error code.
             * @enum {string}
             */
            code: "not a known image" | "damaged image" | "limit exceeded" | "not available here" | "model failed" | "out of memory";
        };
        /** @description Image embeddings. */
        Vectors: {
            model: components["schemas"]["Model"];
            /** @description One for each file, in the order they were sent; then those that were fetched. */
            images: {
                /** @description The file's name, made unique and valid UTF-8. */
                id: string;
                /** @description Its embedding, not normalised: compare by cosine similarity. Absent if the file could not be read. */
                embedding?: number[];
                /** @description The error message, if it could not be read. */
                error?: string;
            }[];
        };
        /** @description The merge tree, which lets a client make the groups coarser or finer without another request: replay `merges` from the start, and stop at any point. */
        Hierarchy: {
            /** @description Rows `[left, right, height, size]` as in SciPy's linkage matrix, one fewer than there are images. Node `i` is `images[i]`; row `i` joins two nodes into node `n + i`, where `n` is the number of images. Heights are non-decreasing within the first `chosen` rows, and within the rest. */
            merges: [
                number,
                number,
                number,
                number
            ][];
            /** @description How many of the first rows give exactly `clusters`. Fewer make finer groups, more make coarser ones. */
            chosen: number;
            /** @description Useful numbers of groups to cut at, in ascending order. They include the number in `clusters`. */
            levels: number[];
            /** @description Names for the groups of all levels, each listed once. */
            nodes: {
                /** @description Its number in the tree. */
                node: number;
                /** @description The id of its most central image. */
                medoid: string;
                /** @description The same as for a cluster. */
                description: string;
            }[];
        };
        /** @description The embedding model. Results of different models are not comparable. */
        Model: {
            /** @description `name@version`. */
            id: string;
            /** @description Its name. */
            name: string;
            /** @description Its version. */
            version: string;
            /** @description SHA-256 of the weights that were used. */
            weights_sha256: string;
        };
        /** @description How long the stages took, in seconds. Reading, decoding and embedding overlap and count as one. */
        Timings: {
            /** @description Reading, decoding and embedding. */
            embed_s: number;
            /** @description Grouping. */
            cluster_s: number;
            /** @description Naming the groups. */
            describe_s: number;
            /** @description The total. */
            total_s: number;
        };
        /** @description The data of the `progress` event. */
        Progress: {
            /**
             * @description Stages run in this order, and each ends with `done` equal to `total`.
             * @enum {string}
             */
            stage: "embedding" | "clustering" | "describing";
            /** @description Completed steps of the stage: images, steps of the strategy, groups. */
            done: number;
            /** @description The number of steps in the stage. */
            total: number;
            /** @description Seconds since the request arrived. */
            elapsed_s: number;
            /** @description An estimate for this stage; null until one is available. */
            seconds_left: number | null;
            /** @description Files received. */
            received: number;
            /** @description Files that were decoded, or found to be unreadable. */
            decoded: number;
            /** @description Images embedded. */
            embedded: number;
        };
        /** @description An error, in the format of RFC 9457. */
        Problem: {
            /**
             * Format: uri-reference
             * @description Always `about:blank`: the status says what kind of problem it is.
             * @constant
             */
            type: "about:blank";
            /** @description The HTTP reason phrase. */
            title: string;
            /** @description The HTTP status. */
            status: number;
            /** @description A human-readable explanation of the error and how to fix it. */
            detail: string;
            /** @description The request's `X-Request-Id`, for finding the failure in the server's log. */
            request_id?: string;
            /** @description The limit that was hit: a number of bytes or of images. */
            limit?: number;
            /** @description After a failed upload to a collection: the images that were kept. */
            taken?: {
                /** @description The image's number. */
                id: number;
                /** @description The name that it was uploaded with. */
                name: string;
            }[];
            /** @description The invalid field; a long name is truncated. */
            field?: string;
        };
        Found: {
            /** @description The query; one of the two fields is null. */
            query: {
                /** @description The query text. */
                text: string | null;
                /** @description The id of an image. */
                image: string | null;
            };
            model: components["schemas"]["Model"];
            /** @description How many images were compared. */
            searched: number;
            /** @description The dates and places in the text. Absent if it has none. */
            filters?: components["schemas"]["SearchFilter"][];
            /** @description With `filters`: the other words. If empty, the matching images are listed by date, each with score 1. */
            content?: string;
            /** @description With `filters`: how many images pass them all. */
            matching?: number;
            /** @description Text search only: the text in English, as it was understood. */
            english?: string;
            /** @description Text search only: words that were not understood. They still match file names and keywords. */
            unknown_words?: string[];
            /** @description Text search only: the model that re-ranks the results; null if there is none. */
            refiner?: components["schemas"]["Model"] | null;
            /** @description Whether a higher `offset` gives further results. */
            has_more?: boolean;
            /** @description Whether `weaker=true` may give further results. */
            has_weaker?: boolean;
            /** @description Text search only: how many of the best candidates the refiner has yet to embed. */
            pending?: number;
            /** @description Best first; ties are ordered by id. */
            results: {
                /** @description The path of the image in the library's folder. */
                image_id: string;
                path_bytes?: components["schemas"]["PathBytes"];
                match?: components["schemas"]["Match"];
                /** @description How well the image matches a text, 0 to 1. In a search by image, or if the server's model has a text encoder, the cosine similarity of the two embeddings. */
                score: number;
            }[];
        };
        /** @description How to update the library. */
        LibraryUpdate: {
            /**
             * @description Drop missing files even if nearly all are missing. By default they are kept, in case a disk is not mounted.
             * @default false
             */
            forget_missing?: boolean;
        };
        Library: {
            /** @description Its path on the server; null without a library. */
            folder: string | null;
            /**
             * @description off: the server has no library, or its collection is gone; updating: an update of the collection waits or runs.
             * @enum {string}
             */
            state: "off" | "idle" | "updating";
            /** @description The model whose embeddings are searched; null while no installed model's embeddings are complete. */
            model: components["schemas"]["Model"] | null;
            /** @description The number of searchable images. */
            images: number;
            /** @description How many files cannot be read. */
            failed: number;
            /** @description The number of missing files that are kept because nearly all disappeared at once, as when a disk is not mounted. */
            missing: number;
            /** @description Files embedded in the current or last update. */
            done: number;
            /** @description New or changed files in the current or last update. Both counts are 0 while a running update does other work than embedding. */
            total: number;
            /** @description The server's model, while its embeddings are incomplete; otherwise null. */
            next_model: components["schemas"]["Model"] | null;
            /** @description The model that re-ranks text searches, and embeds the library in the background; null if there is none. */
            refiner: components["schemas"]["Model"] | null;
            /** @description How many images the refiner has embedded. */
            refined: number;
            /** @description Why the last update failed or kept missing files; null if there was no problem. */
            error: string | null;
        };
        /** @description The installed models. */
        Models: {
            /**
             * @description The object type.
             * @constant
             */
            object: "list";
            /** @description The default first, then by name. */
            data: components["schemas"]["InstalledModel"][];
            /** @description Captioning models, which describers use. They are not valid in the `model` field. */
            captioners: components["schemas"]["InstalledCaptioner"][];
            /** @description Models available to `POST /v1/models/{name}/use`. Shown only to callers who may switch models. */
            offered?: components["schemas"]["OfferedModel"][];
            /** @description The model being installed, shown to the same callers; null if there is none. */
            change?: components["schemas"]["ModelChange"] | null;
        };
        /** @description A model that the server can switch to. */
        OfferedModel: {
            /** @description Its name. */
            name: string;
            /** @description Its published name. */
            title: string;
            /** @description What it is good for, in English. */
            use: string;
            /** @description The licence of the weights, as an SPDX expression. */
            licence: string;
            /** @description The total size of its files. */
            bytes: number;
            /** @description Whether it is already installed. */
            installed: boolean;
            /** @description Whether it supports text search. */
            reads_words: boolean;
            /** @description Whether it is a captioning model rather than an embedding model. */
            writes_captions: boolean;
            /** @description Whether it is the recommended model for its purpose. */
            recommended: boolean;
        };
        /** @description A model being installed. */
        ModelChange: {
            /** @description The model's name. */
            name: string;
            /**
             * @description `coming`: downloading and testing; `ready`: the server is loading it; `failed`: `message` says why.
             * @enum {string}
             */
            state: "coming" | "ready" | "failed";
            /** @description Bytes downloaded. */
            done: number;
            /** @description Total bytes. */
            total: number;
            /** @description A human-readable message, in English. */
            message: string | null;
        };
        /** @description A model that writes captions. */
        InstalledCaptioner: {
            /** @description NAME@VERSION. */
            id: string;
            /**
             * @description The object type.
             * @constant
             */
            object: "model";
            /** @description The model's name. */
            name: string;
            /** @description The version of its manifest. */
            version: string;
            /** @description SHA-256 of its weights. */
            weights_sha256: string;
            /** @description The licence of the weights, as an SPDX expression. */
            licence: string;
            /** @description The side of its square input, in pixels. */
            input_size: number;
            /** @description What kind of captioner it is, which is also the describer that uses it. */
            architecture: string;
        };
        /** @description A model that a request may choose. */
        InstalledModel: {
            /** @description NAME@VERSION, for the `model` field. */
            id: string;
            /**
             * @description The object type.
             * @constant
             */
            object: "model";
            /** @description The model's name. */
            name: string;
            /** @description The version of its manifest. */
            version: string;
            /** @description SHA-256 of its weights. */
            weights_sha256: string;
            /** @description The licence of the weights, as an SPDX expression. */
            licence: string;
            /** @description The side of its square input, in pixels. */
            input_size: number;
            /** @description The embedding's dimensions. */
            dimension: number;
            /** @description The number of classes; 0 if none. */
            classes: number;
            /** @description Whether it has a text encoder, for text search. */
            reads_words: boolean;
            /** @description Whether it is currently loaded. */
            loaded: boolean;
            /** @description Whether it is the default. */
            default: boolean;
        };
        /**
         * @example {
         *       "needs_key": false,
         *       "name": "Anna",
         *       "rights": "write"
         *     }
         */
        Session: {
            /** @description Whether the server requires an API key from this client. */
            needs_key: boolean;
            /** @description The key's name. */
            name: string | null;
            /**
             * @description The client's rights; null if it must authenticate first.
             * @enum {string|null}
             */
            rights: "read" | "write" | "admin" | null;
        };
        /** @description The server's version, model, limits and options. */
        Info: {
            /**
             * @description The program's name.
             * @constant
             */
            name: "Image Cluster AI";
            /** @description The program's version. */
            version: string;
            model: components["schemas"]["Model"];
            /** @description Per-request limits. A request that exceeds one is rejected, and the error gives the limit. */
            limits: {
                /** @description Files in one request. */
                max_images: number;
                /** @description Bytes per file. */
                max_file_bytes: number;
                /** @description Bytes per request. */
                max_request_bytes: number;
                /** @description Pixels of one image, width times height. */
                max_pixels: number;
                /** @description Requests that are grouped and described at once. The rest are queued. */
                max_requests: number;
            };
            /** @description Values of `strategy`. */
            strategies: ("auto" | "hdbscan" | "agglomerative" | "kmeans" | "poc" | "events")[];
            /** @description Values of `noise`. */
            noise: ("singletons" | "group" | "assign")[];
            /** @description Values of `describer`. */
            describers: ("auto" | "cascade" | "concepts" | "zero-shot" | "smolvlm" | "openai" | "none")[];
            /** @description Values of `language`. */
            languages: ("en" | "pt" | "es")[];
            /** @description The defaults for requests. */
            defaults: {
                /**
                 * @description One of `strategies`.
                 * @enum {string}
                 */
                strategy: "auto" | "hdbscan" | "agglomerative" | "kmeans" | "poc" | "events";
                /**
                 * @description One of `describers`.
                 * @enum {string}
                 */
                describer: "auto" | "cascade" | "concepts" | "zero-shot" | "smolvlm" | "openai" | "none";
                /**
                 * @description One of `languages`.
                 * @enum {string}
                 */
                language: "en" | "pt" | "es";
            };
            /** @description A JSON schema for each option of `POST /v1/cluster`, by field name. `default` is this server's default, and `x-strategies` lists the strategies that use the option, unless all do. */
            options: {
                [key: string]: Record<string, never>;
            };
            /** @description The supported formats, which depend on how the program was built. */
            formats: string[];
            /** @description All known image and video file types, for clients that filter files before uploading. */
            file_types: {
                /** @description As in `formats`. */
                format: string;
                /** @description The display name, such as `JPEG XL`. */
                title: string;
                /** @description File extensions, without the dot. */
                suffixes: string[];
                /** @description Whether it is one of `formats`. */
                read: boolean;
                /** @description Whether some browsers cannot show it. */
                foreign: boolean;
            }[];
        };
        /** @description The server is healthy. */
        Health: {
            /**
             * @description Always `ok`.
             * @constant
             */
            status: "ok";
            /** @description Only from `/readyz`: has `blobs` while S3 is unusable. Requests that need no file still work. */
            degraded?: string[];
        };
        /** @description One of the server-sent events: its `event:` line, one `data:` line of JSON, and an empty line. `progress` is sent at most about ten times a second, and at the end of each stage; `result` or `error` is the last event. After ten seconds without an event, the comment `: keep-alive` is sent. */
        Event: {
            /** @constant */
            event: "progress";
            data: string;
        } | {
            /** @constant */
            event: "preview";
            data: string;
        } | {
            /** @constant */
            event: "result";
            data: string;
        } | {
            /** @constant */
            event: "error";
            data: string;
        };
        SearchQuery: {
            /** @description What the images should show, and when and where they were taken, in English, Portuguese or Spanish. Words in double quotes are never dates or places. */
            text: string;
            /**
             * @description The language of the query, if it is ambiguous.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /**
             * @description Maximum number of results.
             * @default 20
             */
            limit?: number;
            /**
             * @description Minimum score. With -1, images that do not match are omitted.
             * @default -1
             */
            threshold?: number;
            /**
             * @description Which matches of a text to list. `false`: the confident ones. `true`: all. `auto`: confident and unfiltered ones, or weak ones if there are no others. `fill`: weak ones also if the others are fewer than five.
             * @default false
             * @enum {string}
             */
            weaker?: "false" | "true" | "auto" | "fill";
            /**
             * @description How many of the best results to skip.
             * @default 0
             */
            offset?: number;
        };
        SimilarQuery: {
            /** @description The `image_id` of the library image to compare with. If it has `path_bytes`, send those bytes, percent-encoded. */
            image_id: string;
            /**
             * @description Maximum number of results.
             * @default 20
             */
            limit?: number;
            /**
             * @description Minimum score.
             * @default -1
             */
            threshold?: number;
        };
        CollectionsQuery: {
            /**
             * @description The number of group covers to include for each collection.
             * @default 0
             */
            covers?: number;
        };
        ImagesQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description Only those of this group, or `none` for those in no group. */
            group?: string;
            /** @description Only those in the groups of this theme. */
            theme?: string;
            /** @description Only those with this tag. */
            tag?: string;
            /** @description Only those whose name contains this text, ignoring case. */
            name?: string;
            /** @description Only those in this folder of the collection, or below it: `2019/summer`. */
            folder?: string;
            /**
             * @description Minimum file size in bytes.
             * @default 0
             */
            min_size?: number;
            /** @description Maximum file size in bytes. */
            max_size?: number;
            /** @description Only those taken at this time or later: `2024-05-01`. */
            taken_from?: string;
            /** @description Only those taken at this time or earlier. A date includes the whole day. */
            taken_to?: string;
            /** @description Only those from this camera, as given in an image's `camera`. */
            camera?: string;
            /** @description Only those whose subject has this colour. */
            colour?: components["schemas"]["Colour"];
            /** @description Only those taken in this district, town, island, park, region or country: its GeoNames id, or its name in English, Portuguese, Spanish or the local language. A name matches all places with that name; `Lagos, Portugal` narrows it down. An unknown place matches no image. */
            place?: string;
            /**
             * @description The language of place names.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /** @description Only those taken within 25 km of this latitude and longitude, in degrees: `41.38,2.17`. */
            near?: string;
            /** @description Only these images, up to 100 numbers: `12,15`. */
            images?: string;
            /**
             * @description With `images`: also list all other images that have the same bytes.
             * @default false
             */
            identical?: boolean;
            /** @description Only images with one of these quality flags: `blurred,dark`, or `any`. */
            flag?: string;
            /**
             * @description Only those that cannot be read.
             * @default false
             */
            problem?: boolean;
            /**
             * @description Only images that have a near-duplicate.
             * @default false
             */
            copies?: boolean;
            /**
             * @description Only the images that a `favourite` decision has marked.
             * @default false
             */
            favourite?: boolean;
            /**
             * @description Only the images of this album; 0 for any image.
             * @default 0
             */
            album?: number;
            /**
             * @description Only photos, or only videos.
             * @default any
             * @enum {string}
             */
            media?: "any" | "photo" | "video";
            /**
             * @description Only this person; 0 for anyone.
             * @default 0
             */
            person?: number;
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
            /**
             * @description Also count the tags, colours, cameras and places of all matching images.
             * @default false
             */
            facets?: boolean;
            /**
             * @description Images per page.
             * @default 100
             */
            limit?: number;
            /** @description The `next` value of the previous page. */
            cursor?: string;
        };
        ImageQuery: {
            /**
             * @description The language of place names.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
        };
        PreviewQuery: {
            /**
             * @description The limit of the longer side, in pixels.
             * @default 320
             */
            size?: number;
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        PictureQuery: {
            /**
             * @description The limit of the longer side, in pixels. A panorama is longer, with as many pixels as other photos.
             * @default 320
             */
            size?: number;
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        FramesQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        ClipQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        MomentQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
            /** @description The words of the search. */
            text: string;
            /**
             * @description Their language, if they fit several.
             * @enum {string}
             */
            language?: "en" | "es" | "pt";
        };
        OriginalQuery: {
            /**
             * @description If a sidecar turns the photo, give an upright JPEG of up to 4,096 pixels instead.
             * @default false
             */
            upright?: boolean;
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        SidecarQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        GroupsQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description Include hidden groups and images.
             * @default false
             */
            hidden?: boolean;
            /** @description Only the groups of this theme. `total` still counts all groups, and `ungrouped` is empty. */
            theme?: string;
            /**
             * @description Groups per page.
             * @default 100
             */
            limit?: number;
            /**
             * @description Maximum number of images to list per group.
             * @default 12
             */
            members?: number;
            /** @description The `next` value of the previous page. */
            cursor?: string;
        };
        GroupQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
        };
        SuggestionsQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
        };
        UngroupedQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
        };
        ThemesQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
        };
        ImageTextQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        PeopleQuery: {
            /**
             * @description Include hidden people.
             * @default false
             */
            hidden?: boolean;
        };
        FacesQuery: {
            /**
             * @description Only this person; 0 for anyone.
             * @default 0
             */
            person?: number;
            /** @description Up to 100 image numbers, such as 12,15. */
            images?: string;
        };
        FacePreviewQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        AlbumSuggestionsQuery: {
            /**
             * @description Maximum number of results.
             * @default 20
             */
            limit?: number;
            /**
             * @description Minimum score.
             * @default -1
             */
            threshold?: number;
            /**
             * @description How many of the best results to skip.
             * @default 0
             */
            offset?: number;
        };
        MovedPhotosQuery: {
            /** @description A folder of the server that photos may have been moved to. */
            folder?: string;
        };
        SearchCollectionQuery: {
            /** @description What the images should show, and when and where they were taken: `beach in Portugal 2024`. Words in double quotes are never dates or places. */
            text?: string;
            /**
             * @description The language of `text`, if it is ambiguous, and of place names.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /** @description Numbers of up to 100 images: `12,15`. */
            images?: string;
            /** @description With `images`: the dates and places that results must have, written as in `text`: `Portugal 2024`. Other words are refused with 400. */
            filter?: string;
            /**
             * @description Maximum number of results.
             * @default 20
             */
            limit?: number;
            /**
             * @description Minimum score. In a text search, a value above -1 replaces the automatic cut-off.
             * @default -1
             */
            threshold?: number;
            /**
             * @description Which matches of a text to list. `false`: the confident ones. `true`: all. `auto`: confident and unfiltered ones, or weak ones if there are no others. `fill`: weak ones also if the others are fewer than five.
             * @default false
             * @enum {string}
             */
            weaker?: "false" | "true" | "auto" | "fill";
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description Only images with one of these quality flags: `blurred,dark`, or `any`. */
            flag?: string;
            /** @description Only those of this group, or `none` for those in no group. */
            group?: string;
            /** @description Only those in the groups of this theme. */
            theme?: string;
            /** @description Only those with this tag. */
            tag?: string;
            /** @description Only those whose name contains this text, ignoring case. */
            name?: string;
            /** @description Only those in this folder of the collection, or below it: `2019/summer`. */
            folder?: string;
            /**
             * @description Minimum file size in bytes.
             * @default 0
             */
            min_size?: number;
            /** @description Maximum file size in bytes. */
            max_size?: number;
            /** @description Only those taken at this time or later: `2024-05-01`. */
            taken_from?: string;
            /** @description Only those taken at this time or earlier. A date includes the whole day. */
            taken_to?: string;
            /** @description Only those from this camera, as given in an image's `camera`. */
            camera?: string;
            /** @description Only those whose subject has this colour. */
            colour?: components["schemas"]["Colour"];
            /** @description Only those taken in this district, town, island, park, region or country: its GeoNames id, or its name in English, Portuguese, Spanish or the local language. A name matches all places with that name; `Lagos, Portugal` narrows it down. An unknown place matches no image. */
            place?: string;
            /** @description Only those taken within 25 km of this latitude and longitude, in degrees: `41.38,2.17`. */
            near?: string;
            /**
             * @description Only those that cannot be read.
             * @default false
             */
            problem?: boolean;
            /**
             * @description Also count the tags, colours, cameras and places of all matching images.
             * @default false
             */
            facets?: boolean;
            /**
             * @description Only images that have a near-duplicate.
             * @default false
             */
            copies?: boolean;
            /**
             * @description Only the images that a `favourite` decision has marked.
             * @default false
             */
            favourite?: boolean;
            /**
             * @description Only the images of this album; 0 for any image.
             * @default 0
             */
            album?: number;
            /**
             * @description Only photos, or only videos.
             * @default any
             * @enum {string}
             */
            media?: "any" | "photo" | "video";
            /**
             * @description Only this person; 0 for anyone.
             * @default 0
             */
            person?: number;
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
            /**
             * @description How many of the best results to skip.
             * @default 0
             */
            offset?: number;
        };
        IssuesQuery: {
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description Only images with one of these quality flags: `blurred,dark`, or `any`. */
            flag?: string;
            /**
             * @description Images per page.
             * @default 100
             */
            limit?: number;
            /** @description The `next` value of the previous page. */
            cursor?: string;
        };
        OutliersQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description Only these images, up to 100 numbers: `12,15`. */
            images?: string;
            /**
             * @description Maximum number of results.
             * @default 100
             */
            limit?: number;
            /**
             * @description Minimum `score`.
             * @default 0
             */
            threshold?: number;
        };
        LabelsQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description Maximum number of suspect images.
             * @default 100
             */
            limit?: number;
        };
        ExportFilesQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description Include images that are hidden or set aside.
             * @default false
             */
            all?: boolean;
            /**
             * @description Nest the groups' folders in those of their themes.
             * @default false
             */
            theme_folders?: boolean;
            /**
             * @description Leave out the images that `screenshots` lists.
             * @default false
             */
            skip_screenshots?: boolean;
        };
        ExportFileQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
            /**
             * @description The image that the file belongs to; 0 for videos and their related files.
             * @default 0
             */
            image?: number;
            /** @description Identifies the file. */
            key?: string;
        };
        DatasetQuery: {
            /**
             * @description In `coco` and `fiftyone`, a class has the same number in every split.
             * @default json
             * @enum {string}
             */
            format?: "json" | "csv" | "coco" | "fiftyone";
            /**
             * @description `kept`: the dataset. `changes`: relabelled and omitted images. `leaks`: images with a near-duplicate in another split.
             * @default kept
             * @enum {string}
             */
            rows?: "kept" | "changes" | "leaks";
            /** @description Only the split with this folder name. */
            split?: string;
            /**
             * @description Omit training images that have a near-duplicate in a validation or test split.
             * @default false
             */
            drop_leaks?: boolean;
            /** @description Take the classes from this grouping's groups instead. The splits still come from the folders. */
            grouping?: number;
            /**
             * @description Omit spare copies among images that share a split and a class.
             * @default false
             */
            drop_duplicates?: boolean;
            /**
             * @description Also omit the copies, edits and RAW files of hidden images, and name none of all these among the changes.
             * @default false
             */
            drop_hidden?: boolean;
        };
        ReviewQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description Maximum number of questions.
             * @default 20
             */
            limit?: number;
            /** @description Ask about the unconfirmed members of this class, the surest first. */
            group?: number;
        };
        ReviewPartsQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description Give the two branches of this class instead; the second is the one to split off. A class of under two images has none. */
            group?: number;
        };
        SheetsQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description Include hidden images.
             * @default false
             */
            hidden?: boolean;
        };
        ClassifierQuery: {
            /**
             * @description Which grouping; 0 is the newest with `classes_from`, or else the first.
             * @default 0
             */
            grouping?: number;
        };
        CompareGroupingsQuery: {
            /**
             * @description The grouping to compare from; 0 is the first.
             * @default 0
             */
            before?: number;
            /**
             * @description The grouping to compare with.
             * @default 0
             */
            after?: number;
        };
        TimelineQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description The length of a period.
             * @default day
             * @enum {string}
             */
            by?: "day" | "month" | "year";
            /**
             * @description How many image numbers to list for each period.
             * @default 0
             */
            members?: number;
            /**
             * @description Whether to include hidden images.
             * @default false
             */
            hidden?: boolean;
            /**
             * @description The language of place names.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
        };
        MapQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
        };
        FoldersQuery: {
            /** @description The folder. By default, the Pictures folder of the user who runs the server, or else their home. */
            path?: string;
        };
        JobsQuery: {
            /** @description Only those of this collection. */
            collection?: string;
        };
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type BackgroundPass = components['schemas']['BackgroundPass'];
export type SearchFilter = components['schemas']['SearchFilter'];
export type Facets = components['schemas']['Facets'];
export type Match = components['schemas']['Match'];
export type CollectionHits = components['schemas']['CollectionHits'];
export type Agreement = components['schemas']['Agreement'];
export type Labels = components['schemas']['Labels'];
export type Dataset = components['schemas']['Dataset'];
export type Comparison = components['schemas']['Comparison'];
export type Timeline = components['schemas']['Timeline'];
export type Map = components['schemas']['Map'];
export type Collection = components['schemas']['Collection'];
export type Role = components['schemas']['Role'];
export type Folder = components['schemas']['Folder'];
export type KeyRole = components['schemas']['KeyRole'];
export type Access = components['schemas']['Access'];
export type KeyChoice = components['schemas']['KeyChoice'];
export type RotatedKey = components['schemas']['RotatedKey'];
export type NewRole = components['schemas']['NewRole'];
export type Collections = components['schemas']['Collections'];
export type WholeCollection = components['schemas']['WholeCollection'];
export type Grouping = components['schemas']['Grouping'];
export type NewCollection = components['schemas']['NewCollection'];
export type NewName = components['schemas']['NewName'];
export type NewGrouping = components['schemas']['NewGrouping'];
export type GroupingChange = components['schemas']['GroupingChange'];
export type Shots = components['schemas']['Shots'];
export type ExportFiles = components['schemas']['ExportFiles'];
export type CollectionUpdate = components['schemas']['CollectionUpdate'];
export type CollectionImage = components['schemas']['CollectionImage'];
export type Colour = components['schemas']['Colour'];
export type QualityFlag = components['schemas']['QualityFlag'];
export type Quality = components['schemas']['Quality'];
export type Issues = components['schemas']['Issues'];
export type Outliers = components['schemas']['Outliers'];
export type Facet = components['schemas']['Facet'];
export type PlaceFacet = components['schemas']['PlaceFacet'];
export type CollectionImages = components['schemas']['CollectionImages'];
export type SentImages = components['schemas']['SentImages'];
export type CollectionGroup = components['schemas']['CollectionGroup'];
export type CollectionGroups = components['schemas']['CollectionGroups'];
export type CollectionTheme = components['schemas']['CollectionTheme'];
export type NameSuggestions = components['schemas']['NameSuggestions'];
export type UngroupedImages = components['schemas']['UngroupedImages'];
export type CollectionThemes = components['schemas']['CollectionThemes'];
export type GroupingJob = components['schemas']['GroupingJob'];
export type Decision = components['schemas']['Decision'];
export type Album = components['schemas']['Album'];
export type Albums = components['schemas']['Albums'];
export type Person = components['schemas']['Person'];
export type TextMode = components['schemas']['TextMode'];
export type TextChange = components['schemas']['TextChange'];
export type TextState = components['schemas']['TextState'];
export type ImageDescription = components['schemas']['ImageDescription'];
export type ImageText = components['schemas']['ImageText'];
export type People = components['schemas']['People'];
export type PeopleChange = components['schemas']['PeopleChange'];
export type PeopleQuestions = components['schemas']['PeopleQuestions'];
export type Face = components['schemas']['Face'];
export type Faces = components['schemas']['Faces'];
export type DecisionKind = components['schemas']['DecisionKind'];
export type Decisions = components['schemas']['Decisions'];
export type NewDecision = components['schemas']['NewDecision'];
export type Decided = components['schemas']['Decided'];
export type Review = components['schemas']['Review'];
export type ReviewParts = components['schemas']['ReviewParts'];
export type Classifier = components['schemas']['Classifier'];
export type ClassifyForm = components['schemas']['ClassifyForm'];
export type CleanUpTally = components['schemas']['CleanUpTally'];
export type CleanUpSections = components['schemas']['CleanUpSections'];
export type CleanUp = components['schemas']['CleanUp'];
export type CleanUpChoice = components['schemas']['CleanUpChoice'];
export type MovedPhotos = components['schemas']['MovedPhotos'];
export type MoveOrder = components['schemas']['MoveOrder'];
export type SuggestedBy = components['schemas']['SuggestedBy'];
export type MoveOutcome = components['schemas']['MoveOutcome'];
export type CleanUpReview = components['schemas']['CleanUpReview'];
export type CleanUpQuestion = components['schemas']['CleanUpQuestion'];
export type Bursts = components['schemas']['Bursts'];
export type Burst = components['schemas']['Burst'];
export type DuplicateSets = components['schemas']['DuplicateSets'];
export type Job = components['schemas']['Job'];
export type Jobs = components['schemas']['Jobs'];
export type CollectionForm = components['schemas']['CollectionForm'];
export type ClusterImagesForm = components['schemas']['ClusterImagesForm'];
export type ClusterForm = components['schemas']['ClusterForm'];
export type Result = components['schemas']['Result'];
export type Groups = components['schemas']['Groups'];
export type ClusterTheme = components['schemas']['ClusterTheme'];
export type Cluster = components['schemas']['Cluster'];
export type Image = components['schemas']['Image'];
export type PathBytes = components['schemas']['PathBytes'];
export type FileError = components['schemas']['FileError'];
export type Vectors = components['schemas']['Vectors'];
export type Hierarchy = components['schemas']['Hierarchy'];
export type Model = components['schemas']['Model'];
export type Timings = components['schemas']['Timings'];
export type Progress = components['schemas']['Progress'];
export type Problem = components['schemas']['Problem'];
export type Found = components['schemas']['Found'];
export type LibraryUpdate = components['schemas']['LibraryUpdate'];
export type Library = components['schemas']['Library'];
export type Models = components['schemas']['Models'];
export type OfferedModel = components['schemas']['OfferedModel'];
export type ModelChange = components['schemas']['ModelChange'];
export type InstalledCaptioner = components['schemas']['InstalledCaptioner'];
export type InstalledModel = components['schemas']['InstalledModel'];
export type Session = components['schemas']['Session'];
export type Info = components['schemas']['Info'];
export type Health = components['schemas']['Health'];
export type Event = components['schemas']['Event'];
export type SearchQuery = components['schemas']['SearchQuery'];
export type SimilarQuery = components['schemas']['SimilarQuery'];
export type CollectionsQuery = components['schemas']['CollectionsQuery'];
export type ImagesQuery = components['schemas']['ImagesQuery'];
export type ImageQuery = components['schemas']['ImageQuery'];
export type PreviewQuery = components['schemas']['PreviewQuery'];
export type PictureQuery = components['schemas']['PictureQuery'];
export type FramesQuery = components['schemas']['FramesQuery'];
export type ClipQuery = components['schemas']['ClipQuery'];
export type MomentQuery = components['schemas']['MomentQuery'];
export type OriginalQuery = components['schemas']['OriginalQuery'];
export type SidecarQuery = components['schemas']['SidecarQuery'];
export type GroupsQuery = components['schemas']['GroupsQuery'];
export type GroupQuery = components['schemas']['GroupQuery'];
export type SuggestionsQuery = components['schemas']['SuggestionsQuery'];
export type UngroupedQuery = components['schemas']['UngroupedQuery'];
export type ThemesQuery = components['schemas']['ThemesQuery'];
export type ImageTextQuery = components['schemas']['ImageTextQuery'];
export type PeopleQuery = components['schemas']['PeopleQuery'];
export type FacesQuery = components['schemas']['FacesQuery'];
export type FacePreviewQuery = components['schemas']['FacePreviewQuery'];
export type AlbumSuggestionsQuery = components['schemas']['AlbumSuggestionsQuery'];
export type MovedPhotosQuery = components['schemas']['MovedPhotosQuery'];
export type SearchCollectionQuery = components['schemas']['SearchCollectionQuery'];
export type IssuesQuery = components['schemas']['IssuesQuery'];
export type OutliersQuery = components['schemas']['OutliersQuery'];
export type LabelsQuery = components['schemas']['LabelsQuery'];
export type ExportFilesQuery = components['schemas']['ExportFilesQuery'];
export type ExportFileQuery = components['schemas']['ExportFileQuery'];
export type DatasetQuery = components['schemas']['DatasetQuery'];
export type ReviewQuery = components['schemas']['ReviewQuery'];
export type ReviewPartsQuery = components['schemas']['ReviewPartsQuery'];
export type SheetsQuery = components['schemas']['SheetsQuery'];
export type ClassifierQuery = components['schemas']['ClassifierQuery'];
export type CompareGroupingsQuery = components['schemas']['CompareGroupingsQuery'];
export type TimelineQuery = components['schemas']['TimelineQuery'];
export type MapQuery = components['schemas']['MapQuery'];
export type FoldersQuery = components['schemas']['FoldersQuery'];
export type JobsQuery = components['schemas']['JobsQuery'];
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
