// SPDX-License-Identifier: Apache-2.0
// Made by tools/make_client_types.mjs.

export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description How far a second model is with embedding a collection. It changes without a new revision, and is complete when `done` equals `total`. The setting `embeddings` of a grouping then takes the model's name at no further cost. */
        BackgroundPass: {
            /** @description The model's name. */
            model: string;
            /** @description Images that it has embedded, or cannot read. */
            done: number;
            /** @description Images of the collection. */
            total: number;
            /** @description Images that were readable at the last update, but not for this pass. */
            failed: number;
        };
        /** @description A date or place that a text search understood. */
        SearchFilter: {
            /**
             * @description What it filters by.
             * @enum {string}
             */
            kind: "date" | "place";
            /** @description Its words as typed: `in dec 2025`. */
            text: string;
            /** @description As understood, in `language`: `December 2025`. */
            label: string;
            /** @description How many images pass this filter alone. */
            images: number;
            /** @description The text to search for without this filter. */
            text_without: string;
        };
        /** @description What was found. */
        CollectionHits: {
            /** @description The dates and places in the text. Absent if it has none. */
            filters?: components["schemas"]["SearchFilter"][];
            /** @description With `filters`: the other words. If empty, the matching images are listed by date, each with score 1. */
            content?: string;
            /** @description With `filters`: how many images pass them all. */
            matching?: number;
            /** @description Words of the text that were not understood. They match names and keywords only, unless they are typos of known words. */
            unknown_words: string[];
            /** @description How many of the best candidates wait for SigLIP. Their scores are estimates. */
            pending: number;
            /** @description Each as in a list of images, with its score. */
            images: (components["schemas"]["CollectionImage"] & {
                /** @description For a text, how likely the image matches, 0 to 1. Otherwise, and where the server's model has its own text encoder, the cosine of the two embeddings. */
                score: number;
            })[];
        };
        /** @description How far groups and labels agree. */
        Agreement: {
            /** @description Adjusted Rand index: 1 where both divide the images alike, about 0 by chance. */
            rand_index: number;
            /** @description Pairs of one group that have one label. */
            precision: number;
            /** @description Pairs with one label that are in one group. */
            recall: number;
            /** @description Images that have the most frequent label of their group. */
            purity: number;
        };
        /** @description Folder names as labels. */
        Labels: {
            /** @description How many there are. */
            labels: number;
            agreement: components["schemas"]["Agreement"];
            /** @description By number. */
            groups: {
                /** @description The group's number. */
                group: number;
                /** @description Its most frequent label. */
                label: string | null;
                /** @description Images of the group. */
                images: number;
                /** @description Those that have the label. */
                alike: number;
            }[];
            /** @description How many images have a doubtful label. */
            doubtful: number;
            /** @description The surest first. */
            doubts: {
                /** @description The image's number. */
                image: number;
                /** @description That it has. */
                label: string | null;
                /** @description That the images near to it have. */
                likely: string | null;
                /** @description How much nearer those are. */
                certainty: number;
            }[];
        };
        /** @description Two groupings of the same images. */
        Comparison: {
            agreement: components["schemas"]["Agreement"];
            /** @description Which group continues which; null: none does. */
            groups: {
                /** @description A group of the one. */
                before: number | null;
                /** @description A group of the other. */
                after: number | null;
                /** @description Images in both. */
                images: number;
            }[];
            /** @description Images that went another way than their group. */
            moved: number[];
        };
        /** @description Images by capture date. */
        Timeline: {
            /** @description The number of images in all periods. */
            total: number;
            /** @description The newest first. */
            periods: {
                /** @description `2025-07-14`, `2025-07` or `2025`; null for the undated images. */
                date: string | null;
                /** @description The number of images. */
                images: number;
                /** @description The group of the period's middle photo, or of the nearest one that has a group. In a grouping by events, this is the day's event. */
                group: number | null;
                /** @description The town, or else the region or country, chosen in the same way. */
                place_name: string | null;
                /** @description Image numbers, the newest first. */
                members: number[];
            }[];
        };
        /** @description Where images lie. */
        Map: {
            /** @description The image's number, x and y, from -1 to 1, and its group's number or null. */
            places: (number | null)[][];
        };
        /** @description Images that are kept, with their groups. */
        Collection: {
            /** @description Its number or id. */
            id: string;
            /** @description What it is called. */
            name: string;
            /** @description The folder that it is; null if images are sent to it. */
            folder: string | null;
            /**
             * Format: date-time
             * @description When it was made, UTC.
             */
            created_at: string;
            /** @description How many images, or which. */
            images: number;
            /** @description Grows with each change. */
            revision: number;
            /** @description With `covers`: numbers of images that stand for the first groups. */
            covers?: number[];
            role?: components["schemas"]["Role"];
            /** @description In the list of collections. The key that owns it; null if it was made without one. */
            owner?: components["schemas"]["KeyRole"] | null;
            /** @description In the list of collections. The keys that it is shared with. Only its owner and admins see other keys than their own. */
            shared_with?: components["schemas"]["KeyRole"][];
        };
        /**
         * @description What a key may do with a collection: look at it, also change it, or also share, transfer and remove it.
         * @enum {string}
         */
        Role: "none" | "read" | "write" | "owner";
        KeyRole: {
            /** @description The key's id, which is no secret. */
            id: string;
            /** @description Its name; null if it was revoked. */
            name: string | null;
            role: components["schemas"]["Role"];
        };
        /** @description Who may use a collection. `role` is the caller's. */
        Access: {
            role: components["schemas"]["Role"];
            /** @description The key that owns it; null if it was made without one. */
            owner: components["schemas"]["KeyRole"] | null;
            /** @description The keys that it is shared with. Only its owner and admins see other keys than their own. */
            shared_with: components["schemas"]["KeyRole"][];
        };
        KeyChoice: {
            /** @description The name or id of a key: up to 63 bytes. */
            key: string;
        };
        RotatedKey: {
            /** @description The key's id, which stays. */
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
            /** @description The oldest first. */
            collections: components["schemas"]["Collection"][];
        };
        WholeCollection: {
            /** @description Its number or id. */
            id: string;
            /** @description What it is called. */
            name: string;
            /** @description The folder that it is; null if images are sent to it. */
            folder: string | null;
            /**
             * Format: date-time
             * @description When it was made, UTC.
             */
            created_at: string;
            /** @description How many images, or which. */
            images: number;
            /** @description Grows with each change. */
            revision: number;
            /** @description Its groupings, the first first. */
            groupings: components["schemas"]["Grouping"][];
            /** @description The models that have embedded images of the collection, by name. */
            models?: {
                /** @description The model's name. */
                name: string;
                /** @description Its version. */
                version: string;
                /** @description The hash of its weights. */
                weights_sha256: string;
            }[];
            /** @description Null without SigLIP, or with `--no-background-embedding`. */
            background?: components["schemas"]["BackgroundPass"] | null;
        };
        /** @description One way of grouping a collection. */
        Grouping: {
            /** @description Its number or id. */
            id: number;
            /** @description What its user calls it. */
            name: string | null;
            /** @description The options that were given. */
            settings: {
                [key: string]: string;
            };
            /** @description Why these groups, a sentence. */
            reason: string | null;
            /** @description Its images are to be grouped anew. */
            due: boolean;
            /** @description How many groups, or these. */
            groups: number;
        };
        /** @description A collection to be made. */
        NewCollection: {
            /** @description What it is called. */
            name: string;
            /** @description A folder of the server's machine; only for clients on it. */
            folder?: string;
            /**
             * @description The options of grouping by the names that fields of `POST /v1/cluster` have; what is not given is as there. `embeddings` names an installed model whose embeddings are grouped instead of those of the server's model.
             * @example {
             *       "strategy": "kmeans",
             *       "clusters": 12
             *     }
             */
            settings?: {
                [key: string]: string | number | boolean;
            };
        };
        NewName: {
            /** @description What it is called. */
            name?: string;
            /** @description Where its folder is now, on the server's machine. Only for a collection of a folder. */
            folder?: string;
        };
        NewGrouping: {
            /** @description What it is called. */
            name?: string;
            /**
             * @description The options of grouping by the names that fields of `POST /v1/cluster` have; what is not given is as there. `embeddings` names an installed model whose embeddings are grouped instead of those of the server's model.
             * @example {
             *       "strategy": "kmeans",
             *       "clusters": 12
             *     }
             */
            settings?: {
                [key: string]: string | number | boolean;
            };
            /** @description In place of settings: groups that are known already, from another program or by hand. Images that are in none of them are in no group. */
            groups?: {
                /** @description What it is called. */
                name: string;
                /** @description Their numbers. */
                images: number[];
            }[];
        };
        CollectionUpdate: {
            /**
             * @description Forget images whose files are gone even if they are nearly all; otherwise they are kept, as a disk may not be mounted.
             * @default false
             */
            forget_missing?: boolean;
        };
        CollectionImage: {
            /** @description Its number or id. */
            id: number;
            /** @description Its path in the folder, or the name that it was sent by. */
            name: string;
            /** @description Hash of the file. */
            sha256: string;
            /** @description Bytes of the file. */
            size: number;
            /** @description `jpeg`, `png`, ... */
            format: string | null;
            /** @description Pixels as stored. */
            width: number;
            /** @description Pixels as stored. */
            height: number;
            /** @description Local time of the camera. */
            taken_at: string | null;
            /** @description Maker and model. */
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
            /** @description That people have given it. */
            title: string | null;
            /** @description The same. */
            keywords: string[];
            /** @description What it shows, in English. */
            tags: string[];
            /** @description In the grouping that was asked for. */
            group: number | null;
            /** @description In that group, the most typical image first; 0 without a group. */
            position: number;
            /** @description Compares copies of one picture; higher is sharper. */
            sharpness: number;
            quality: components["schemas"]["Quality"];
            /** @description That its subject shows. */
            colours: components["schemas"]["Colour"][];
            /** @description What the XMP file is called that was sent with it. */
            sidecar: string | null;
            /** @description Why it cannot be read. */
            problem: string | null;
        };
        /** @enum {string} */
        Colour: "black" | "white" | "grey" | "red" | "orange" | "yellow" | "green" | "blue" | "purple" | "pink" | "brown";
        /** @enum {string} */
        QualityFlag: "blurred" | "dark" | "overexposed" | "blank" | "tiny" | "odd_aspect_ratio" | "foreign";
        /** @description What is wrong with the image; null if it has not been measured. */
        Quality: {
            /** @description The faults with a score of 0.5 or more. */
            flags: components["schemas"]["QualityFlag"][];
            /** @description Higher is worse. */
            scores: {
                /** @description Out of focus or shaken. */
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
                /** @description Unlike the rest of its set. */
                foreign: number;
            };
        } | null;
        Issues: components["schemas"]["CollectionImages"] & {
            /** @description Images with each flag, regardless of `flag`. */
            counts: {
                [key: string]: number;
            };
            /** @description Images that the next update will measure. */
            unmeasured: number;
        };
        Outliers: {
            /** @description Each as in a list of images, with how badly it fits. */
            images: (components["schemas"]["CollectionImage"] & {
                /** @description How far it falls behind the most typical image of its group; 1 for one in none, and for a foreign or blank one. */
                score: number;
                /** @description Which other group is most like it. */
                nearest: number | null;
            })[];
        };
        /** @description The most frequent first, 200 at most. */
        Facet: {
            /** @description The tag or camera. */
            name: string;
            /** @description How many of the found images have it. */
            images: number;
        }[];
        /** @description The most frequent first, 200 at most. */
        PlaceFacet: {
            /** @description Its GeoNames id, for the `place` filter. */
            id: number;
            /** @description In the requested language. */
            name: string;
            /** @description How many of the found images are from there. */
            images: number;
            /** @description The number of one of them. */
            image: number;
        }[];
        CollectionImages: {
            /** @description Images of the collection. */
            total: number;
            /** @description Images that the filters let through, on all pages. */
            found: number;
            /** @description With `facets=true`. */
            facets?: {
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
                    /** @description How many images are from there. */
                    images: number;
                    /** @description The number of one of them. */
                    image: number;
                }[];
            };
            /** @description How many images, or which. */
            images: components["schemas"]["CollectionImage"][];
            /** @description The cursor of the next page. */
            next: string | null;
        };
        SentImages: {
            /** @description Numbers of the new images, in the order of the files. */
            images: number[];
            /** @description Files that were not taken, and why. */
            errors: {
                /** @description What it is called. */
                name: string;
                /** @description Why, a sentence. */
                reason: string;
            }[];
            job: components["schemas"]["Job"];
        };
        CollectionGroup: {
            /** @description Its number or id. */
            id: number;
            /** @description What it is called; null without a description. */
            name: string | null;
            /** @description A user has named it. */
            named_by_user: boolean;
            /** @description A longer text of its user. */
            description: string | null;
            /** @description How many images, or which. */
            images: number;
            /** @description How many of them have a quality flag. They are the last members. */
            flagged: number;
            /** @description The image that stands for it. */
            cover: number;
            /** @description It is not shown. */
            hidden: boolean;
            /** @description It comes first. */
            pinned: boolean;
            /** @description How well its images support the program's name for it, 0 to 1. */
            score: number | null;
            /** @description When its oldest photo was taken, in the camera's local time. Events ignore dates from a clock that is more than a month off. */
            first_taken_at: string | null;
            /** @description When its newest photo was taken, in the camera's local time. */
            last_taken_at: string | null;
            /** @description Its first images, the most typical first. */
            members: number[];
        };
        CollectionGroups: {
            /** @description All there are. */
            total: number;
            /** @description How many groups, or these. */
            groups: components["schemas"]["CollectionGroup"][];
            /** @description Images in no group, at most as many as `members` says; only on the first page. */
            ungrouped: number[];
            /** @description The cursor of the next page. */
            next: string | null;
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
            /** @description What it is about. */
            images: number[];
            /** @description `cull` only: for each of `images`, the image that is kept in its place. */
            instead?: number[];
            /** @description A name or a description. */
            text: string | null;
            /**
             * Format: date-time
             * @description When, UTC.
             */
            decided_at: string;
            /** @description It was taken back. */
            undone: boolean;
            /** @description It was taken back, and nothing was decided since. */
            redoable: boolean;
            /** @description It makes sense of the first grouping as it is now. */
            holds: boolean;
        };
        /**
         * @description What kind of decision it is.
         * @enum {string}
         */
        DecisionKind: "gather" | "name" | "describe" | "cover" | "hide" | "pin" | "distinct" | "keep" | "label" | "fits" | "cull" | "fine";
        Decisions: {
            /** @description The first first. */
            decisions: components["schemas"]["Decision"][];
        };
        NewDecision: {
            /** @description `gather` puts images and whole groups into one group: a merge, a move or, with `into`, a split. `name`, `describe`, `cover`, `hide` and `pin` are about a group. `distinct` says that images are not duplicates of each other, `keep` that they stay and their other copies can go, `label` whether their folder is right, `fits` that they belong to the group though they are unusual there. `cull` keeps images or sets them aside, as `instead` says; `fine` dismisses their quality flags. */
            kind: components["schemas"]["DecisionKind"];
            /**
             * @description In which the groups are meant; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description The group that it is about. */
            group?: number;
            /**
             * @description `gather`: a new group, or none, instead of `group`.
             * @enum {string}
             */
            into?: "new" | "none";
            /** @description `gather`: groups whose images go along. */
            groups?: number[];
            /** @description `gather`, `distinct`, `keep`, `label`, `fits`, `cull`, `fine`: which; `cover`: the one. */
            images?: number[];
            /** @description `cull`: for each of `images`, the image that is kept in its place: itself if it stays, another one that stays by this decision, or 0 for none. Without it, all are set aside. */
            instead?: number[];
            /** @description `name`, `describe`; without, the program's own words count again. `label`: `right` or `wrong`; without, it is not judged. */
            text?: string;
            /**
             * @description `hide`, `pin`: false takes it back.
             * @default true
             */
            on?: boolean;
        };
        Decided: {
            /** @description The collection's new revision. */
            revision: number;
            /** @description The group's number. */
            group: number | null;
        };
        Bursts: {
            /** @description By camera and time. */
            bursts: components["schemas"]["Burst"][];
        };
        Burst: {
            /** @description All its files, in the order of taking. */
            images: number[];
            /** @description The same, by shot. A shot's raw file, edits and copies follow the image that stands for it. */
            shots: number[][];
            /** @description The image that stands for the best shot. */
            best: number;
            /** @description What other shots fall short in; empty if all are as good. */
            because: ("rating" | "sharpness" | "exposure")[];
            /** @description To be kept: the files of the best shot, and of starred and edited ones. */
            suggested: number[];
            /** @description Those that are not set aside. Empty until a decision `cull` has named each shot. */
            kept: number[];
            /** @description Those whose files are missing, or have changed since the last update. */
            changed: number[];
        };
        DuplicateSets: {
            /** @description The larger ones first. */
            sets: {
                /** @description The most typical first. */
                images: number[];
                /** @description The best one. Others may have to stay too: see `suggested`. */
                best: number;
                /** @description Those that stay unless a user decides otherwise: the best, other versions, copies that have something of their own, links, and those in `changed`. Only the others can go. */
                suggested: number[];
                /** @description Those whose files are missing, or are not the ones that were compared. */
                changed: number[];
                /** @description Those that a decision `keep` or `cull` chose, and those that cannot go because a file has changed or is a link. Empty without one, or if another copy has come since. */
                kept: number[];
                /** @description What the others fall short in. */
                because: ("original" | "colour" | "sharpness" | "resolution" | "format" | "compression" | "date" | "metadata" | "companions")[];
            }[];
        };
        /** @description Work on a collection that goes on in the background. */
        Job: {
            /** @description Its number or id. */
            id: string;
            /** @description The collection's id. */
            collection: string;
            /**
             * @description How the job is.
             * @enum {string}
             */
            state: "waiting" | "running" | "done" | "failed" | "cancelled";
            /** @description `finding`, `embedding`, `clustering` or `describing`. */
            stage: string | null;
            /** @description Steps of the stage. */
            done: number;
            /** @description 0: not known yet. */
            total: number;
            /** @description Why it failed, or what there is to know. */
            message: string | null;
            /**
             * Format: date-time
             * @description When it was made, UTC.
             */
            created_at: string;
            /**
             * Format: date-time
             * @description When it last changed, UTC.
             */
            changed_at: string;
        };
        Jobs: {
            /** @description The newest first. */
            jobs: components["schemas"]["Job"][];
        };
        CollectionForm: {
            /** @description The images, one part for each. Its file name is the image's name; a part without one is called `image`. */
            files?: string[];
            /** @description Images that the server is to fetch, one part for each address. It is the image's name, up to a question mark. */
            url?: string[];
            /** @description XMP files, each in a part before the image that it belongs to. Date, place, title and keywords in them count more than those in the image. */
            sidecars?: string[];
        };
        /** @description The images of one request. */
        ClusterImagesForm: {
            /** @description The images, one part for each. The part's file name is the image's id in the answer; a name that comes again becomes `name (2).jpg`, a part without a name `image`. What a file is, is told from its content, never from its name or its type. */
            files: string[];
        } & {
            [key: string]: unknown;
        };
        /** @description The images of one request and what to do with them. Each option is a part of its own with plain text as its content, at any place in the form, at most once and of at most 1 KiB. What is left out is as the server was started; the defaults given here are this server's. */
        ClusterForm: {
            /** @description The images, one part for each. The part's file name is the image's id in the answer; a name that comes again becomes `name (2).jpg`, a part without a name `image`. What a file is, is told from its content, never from its name or its type. */
            files?: string[];
            /** @description Images that the server is to fetch, one part for each address. It is the image's id in the answer. Only hosts that the server was started with are asked. */
            url?: string[];
            /**
             * @description `auto` needs no parameter; `hdbscan` goes by density, `agglomerative` joins what is near, `kmeans` makes a number of groups; `poc` is the rule of the proof of concept (many small groups); `events` finds trips and occasions by date and place. `agglomerative` and `kmeans` find the number of groups themselves if none is given.
             * @default auto
             * @enum {string}
             */
            strategy?: "auto" | "hdbscan" | "agglomerative" | "kmeans" | "poc" | "events";
            /**
             * @description For auto, agglomerative, kmeans: how many groups; 0 means as many as are clearest. Images that are alone count as groups. There are fewer if there are fewer different images.
             * @default 0
             */
            clusters?: number;
            /**
             * @description More groups (up to 1, each image alone) or fewer (down to -1, one group) than the strategy found. With `events`, 0.25 gives days and 0.5 moments.
             * @default 0
             */
            granularity?: number;
            /**
             * @description For hdbscan: the fewest images that make a group.
             * @default 5
             */
            min_cluster_size?: number;
            /**
             * @description For hdbscan: higher leaves more images ungrouped; 0 means as many as make a group.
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
             * @description For hdbscan, poc: `exact` looks at every pair of images, `approximate` finds most neighbours in far less time; `auto` is exact up to 150,000 images.
             * @default auto
             * @enum {string}
             */
            neighbours?: "auto" | "exact" | "approximate";
            /**
             * @description For kmeans: another number starts it elsewhere. The same number always gives the same groups.
             * @default 0
             */
            seed?: number;
            /**
             * @description For agglomerative: groups join by the mean distance of their images, by the largest, or by Ward's method.
             * @default average
             * @enum {string}
             */
            linkage?: "average" | "complete" | "ward";
            /**
             * @description For agglomerative: join groups up to this cosine distance (`ward`: cost), not down to a number; below 0 means none. The cost is the increase of the squared distances to the groups' means, which is the cosine distance of two images and grows with the groups.
             * @default -1
             */
            distance_threshold?: number;
            /**
             * @description For auto, hdbscan, agglomerative, kmeans, poc: images that fit nowhere: each on its own, all in one last group, or each to its nearest group.
             * @default singletons
             * @enum {string}
             */
            noise?: "singletons" | "group" | "assign";
            /**
             * @description Images up to this cosine distance are looked at for near-duplicates (one picture that was saved again, resized, cut a little or mirrored); 0 does not look for them.
             * @default 0.2
             */
            duplicate_threshold?: number;
            /**
             * @description `concepts` names each group in a few words, quickly; `cascade` has SigLIP look at a few images of each group for better names; `zero-shot` uses the model's own text encoder; `auto` is `zero-shot` for such a model, else `cascade` if SigLIP is installed, else `concepts`; `smolvlm`, `florence` and `blip`, where their models are installed, caption a few pictures of each group, in English; `openai` asks a captioning server; `none` leaves it. `smolvlm`, `florence`, `blip` and `openai` take a second or more for each group.
             * @default auto
             * @enum {string}
             */
            describer?: "auto" | "cascade" | "concepts" | "zero-shot" | "smolvlm" | "florence" | "blip" | "openai" | "none";
            /**
             * @description The language of the descriptions: English, Portuguese or Spanish.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /**
             * @description Whether "name" in json is a group's number or its description.
             * @default number
             * @enum {string}
             */
            cluster_name?: "number" | "text";
            /**
             * @description The model to look with, one of `/v1/models`: a name, or `name@version`. Without it, the model that `/v1/info` names. It must come before the first file, because images are looked at while the others are still on their way.
             * @example efficientnet-lite2
             * @example efficientnet-lite2@1
             */
            model?: string;
            /** @description Describe known groups instead of finding any: `3,2` says that the first three images are one group and the next two another. Up to 100 sizes, which must add up to the number of images. */
            group_sizes?: string;
            /**
             * @description In a stream of events, send the groups with quick names as the event `preview` before a describer that looks at pictures begins.
             * @default false
             */
            preview?: boolean;
            /**
             * @description Which images get a `thumbnail` in the answer: `none`; `foreign`, those in formats that browsers cannot show, such as HEIC and TIFF; or `all`.
             * @default none
             * @enum {string}
             */
            thumbnails?: "none" | "foreign" | "all";
        };
        /** @description The answer to `POST /v1/cluster`: the groups, and the hierarchy that they were cut from. */
        Result: components["schemas"]["Groups"] & {
            hierarchy: components["schemas"]["Hierarchy"];
        };
        /** @description Images in groups. Each image that could be read is in exactly one cluster; the others are in `errors`. */
        Groups: {
            /** @description The groups: larger ones first (with the strategy `events`, older ones), unclustered ones last. */
            clusters: components["schemas"]["Cluster"][];
            /** @description The images that could be read, in the order they were sent. */
            images: components["schemas"]["Image"][];
            /** @description The files that could not be read, in the order they were sent. */
            errors: components["schemas"]["FileError"][];
            /** @description Sets of images that show the same picture, such as a photo that was saved again, resized, cut a little or mirrored: ids, the most central first; larger sets first. Each image is in one set at most, whatever its group. */
            near_duplicates: string[][];
            /** @description For each set of `near_duplicates`, in the same order, the image to keep if one is to stay. */
            best_copies: {
                /** @description Its id. */
                id: string;
                /** @description Others of the set that have to stay too: other versions, and copies that have something of their own. Missing if there are none. */
                also_keep?: string[];
                /** @description What others of the set fall short in: they are edits or developed from a raw file, have lost their colours, are enlarged and blurred, have fewer pixels, are in a format that loses more, are smaller files of the same format, do not say when the photo was taken, have less metadata, or lack related files. Empty if all are alike. */
                because: ("original" | "colour" | "sharpness" | "resolution" | "format" | "compression" | "date" | "metadata" | "companions")[];
            }[];
            /** @description What was asked for and makes no difference, such as an option that the strategy does not take. */
            warnings: {
                /** @description The name of the field. */
                option: string;
                /** @description Why, and what takes it: a sentence for people, in English. */
                message: string;
            }[];
            model: components["schemas"]["Model"];
            /**
             * @description The strategy that ran.
             * @enum {string}
             */
            strategy: "auto" | "hdbscan" | "agglomerative" | "kmeans" | "poc" | "events";
            /** @description How fine it was cut, as asked for. */
            granularity: number;
            /** @description Whether the nearest neighbours were sought without a look at every pair of images, as for many of them. */
            approximate: boolean;
            /** @description The share of the true nearest neighbours that were found: 1, or an estimate from a sample where `approximate` is true. */
            recall: number;
            /** @description Up to which cosine distance two images may be near-duplicates, as asked for; `0`: nobody looked for them. */
            duplicate_threshold: number;
            /** @description A sentence or two in the `language` asked for: what the strategy chose and why. */
            reason: string;
            /**
             * @description What was asked to describe the groups.
             * @enum {string}
             */
            describer: "auto" | "cascade" | "concepts" | "zero-shot" | "smolvlm" | "florence" | "blip" | "openai" | "none";
            /**
             * @description The language that was asked for.
             * @enum {string}
             */
            language: "en" | "pt" | "es";
            timings: components["schemas"]["Timings"];
        };
        /** @description A group of images. */
        Cluster: {
            /** @description The group's number, which is its place in `clusters`. If texts were asked for: its description, where it has one. */
            name: number | string;
            /** @description The ids of its images, the most central first. */
            image_ids: string[];
            /** @description A few words on what its images have in common; empty if nothing could be said or no describer ran. */
            description: string;
            /** @description If the describer that was asked for could not describe this group and `concepts` did instead: why. Otherwise `null`. */
            description_note: string | null;
            /** @description How many images it has. */
            size: number;
            /** @description The id of the image in its middle: the cover. */
            medoid: string;
            /** @description Ids of images that show how varied the group is: the medoid, then those most unlike the ones before. */
            representatives: string[];
            /** @description How stable the group is, as the strategy measures it: higher is firmer. To be compared within one answer only. */
            persistence: number;
            /** @description Whether it is no real group: an image that fits nowhere, or the group of all such images. With the strategy `events`, the undated images. */
            unclustered: boolean;
            /** @description Only with the strategy `events`: when the event began, in the camera's local time. */
            first_taken_at?: string | null;
            /** @description Only with the strategy `events`: when it ended. */
            last_taken_at?: string | null;
            /** @description How well the images support the description. */
            score: number;
            /** @description What the description rests on, the strongest first. */
            evidence: {
                /** @description In plain English, singular. */
                concept: string;
                /** @description Its support in the group. */
                weight: number;
            }[];
        };
        /** @description An image and its place among the groups. */
        Image: {
            /** @description The file's name, made unique and valid UTF-8. */
            id: string;
            path_bytes?: components["schemas"]["PathBytes"];
            /** @description The index in `clusters` of the group that it is in. */
            cluster: number;
            /** @description How strongly it belongs there; 0 for an image that fits nowhere. */
            probability: number;
            quality?: components["schemas"]["Quality"];
            /** @description How unusual it is in its group: 0 is typical, towards 1 an outlier. */
            outlier_score: number;
            /** @description The index of the nearest other group; null if there is none. Unclustered ones do not count. */
            nearest_cluster: number | null;
            /** @description The mean cosine distance to the images of the nearest other group less that to the others of its own, which is 0 for an image alone: near 0 between the two, below 0 nearer to the other. Null if there is no other group. */
            margin: number | null;
            /** @description Whether the strategy left it in no group. `noise` decided what became of it. */
            noise: boolean;
            /** @description What the content was found to be: one of the `formats` of `GET /v1/info`. */
            format: string;
            /** @description Pixels as stored, before its orientation is applied. */
            width: number;
            /** @description Pixels as stored, before its orientation is applied. */
            height: number;
            /**
             * @description When the photo was taken, in the camera's local time, as the file says; null if it does not.
             * @example 2024-05-01T10:20:30
             */
            taken_at: string | null;
            /**
             * @description What the photo was taken with. Only if the file tells it, as the members up to `keywords`.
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
            /** @description What people called the photo. */
            title?: string;
            /** @description What people noted of the photo. */
            keywords?: string[];
            /** @description The index in `near_duplicates` of the set that it is in; null if it is in none. */
            duplicate_set: number | null;
            /** @description The SHA-256 of the file as it was sent, to tell it by whatever it is called. */
            sha256: string;
            /** @description What it shows, the most certain first, then `person`, `photo`, `drawing`, `document`, `screenshot`, `outdoors` or `indoors`, `day` or `night` where that can be told. English whatever `language` says; empty for models without classes. */
            tags: {
                /**
                 * @description In the singular.
                 * @example dog
                 */
                name: string;
                /** @description How probable it is. */
                certainty: number;
            }[];
            /**
             * @description Only where something is wrong with a file that was read all the same.
             * @example The file is truncated; the readable part was used.
             */
            note?: string;
            /** @description Only if asked for: an upright JPEG of at most 320 pixels a side as a `data:` URL. */
            thumbnail?: string;
        };
        /** @description The file's name as it was given, in base64. Only where the id is another one: the name is not UTF-8, or several files have it. */
        PathBytes: string;
        /** @description A file that could not be read. The other images were grouped all the same. */
        FileError: {
            /** @description Its id, made as those of images are. */
            file: string;
            path_bytes?: components["schemas"]["PathBytes"];
            /** @description What is wrong, a sentence for people. */
            reason: string;
            /**
             * @description What is wrong, for programs.
             * @enum {string}
             */
            code: "not a known image" | "damaged image" | "limit exceeded" | "not available here" | "model failed" | "out of memory";
        };
        /** @description What the model makes of images. */
        Vectors: {
            model: components["schemas"]["Model"];
            /** @description One for each file, in the order they were sent; then those that were fetched. */
            images: {
                /** @description The file's name, made unique and valid UTF-8. */
                id: string;
                /** @description Its vector, of any length: compare directions. Missing if the file could not be read. */
                embedding?: number[];
                /** @description Why it could not be read, a sentence. */
                error?: string;
            }[];
        };
        /** @description How groups split and join, so that a client can make the result coarser or finer at once, without asking again: replay `merges` from the start, and stop where you like. Null for more than 50,000 images. */
        Hierarchy: {
            /** @description Rows `[left, right, height, size]` as in SciPy's linkage matrix, one fewer than there are images. Node `i` is `images[i]`; row `i` joins two nodes into node `n + i`, where `n` is the number of images. Heights never fall among the first `chosen` rows, nor among the others. */
            merges: [
                number,
                number,
                number,
                number
            ][];
            /** @description How many of the first rows give exactly `clusters`. Fewer make finer groups, more make coarser ones. */
            chosen: number;
            /** @description Numbers of groups that are worth stopping at, ascending; that of `clusters` is among them. */
            levels: number[];
            /** @description What to call the groups of all levels, each once. */
            nodes: {
                /** @description Its number in the tree. */
                node: number;
                /** @description The id of the image in its middle. */
                medoid: string;
                /** @description As that of a cluster. */
                description: string;
            }[];
        } | null;
        /** @description The model that looked at the images. Results of different models are not comparable. */
        Model: {
            /** @description `name@version`. */
            id: string;
            /** @description Its name. */
            name: string;
            /** @description Its version. */
            version: string;
            /** @description SHA-256 of the weights that really ran. */
            weights_sha256: string;
        };
        /** @description How long the stages took, in seconds. Reading, decoding and embedding overlap and count as one. */
        Timings: {
            /** @description Until all images were looked at. */
            embed_s: number;
            /** @description Grouping. */
            cluster_s: number;
            /** @description Finding words. */
            describe_s: number;
            /** @description All of it. */
            total_s: number;
        };
        /** @description The data of the event `progress`: how far the work is. */
        Progress: {
            /**
             * @description Stages come in this order, each ends with `done` equal to `total`.
             * @enum {string}
             */
            stage: "embedding" | "clustering" | "describing";
            /** @description Steps of the stage that are done: images, steps of the strategy, groups. */
            done: number;
            /** @description Steps that the stage has. */
            total: number;
            /** @description Seconds since the request came. */
            elapsed_s: number;
            /** @description An estimate for this stage; null while there is nothing to tell it from. */
            seconds_left: number | null;
            /** @description Files that came in. */
            received: number;
            /** @description Files that were decoded, or found to be unreadable. */
            decoded: number;
            /** @description Images that the model has looked at. */
            embedded: number;
        };
        /** @description What went wrong, after RFC 9457. */
        Problem: {
            /**
             * Format: uri-reference
             * @description Always `about:blank`: the status says what kind of problem it is.
             * @constant
             */
            type: "about:blank";
            /** @description The status in words. */
            title: string;
            /** @description The HTTP status. */
            status: number;
            /** @description What is wrong and what would be right, a sentence for people. */
            detail: string;
            /** @description The request's `X-Request-Id`, under which the server's log says what failed. */
            request_id?: string;
            /** @description The limit that was hit: a number of bytes or of images. */
            limit?: number;
            /** @description After a failed upload to a collection: the images that were kept. */
            taken?: {
                /** @description The image's number. */
                id: number;
                /** @description The name that it was sent with. */
                name: string;
            }[];
            /** @description The option that is wrong; a long name is cut. */
            field?: string;
        };
        Found: {
            /** @description What was looked for; one of the two is null. */
            query: {
                /** @description Words. */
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
            /** @description Text search only: how many of the best candidates the refiner has yet to embed. */
            pending?: number;
            /** @description The best first; equal ones by their ids. */
            results: {
                /** @description The path of the image in the library's folder. */
                image_id: string;
                path_bytes?: components["schemas"]["PathBytes"];
                /** @description How well the image matches a text, 0 to 1. In a search by image, or if the server's model has a text encoder, the cosine of the two vectors. */
                score: number;
            }[];
        };
        /** @description How to update the library. */
        LibraryUpdate: {
            /**
             * @description As the parameter of that name.
             * @default false
             */
            forget_missing?: boolean;
        };
        Library: {
            /** @description Its path on the server; null without a library. */
            folder: string | null;
            /**
             * @description off: the server keeps no library; updating: it looks at the folder or embeds images.
             * @enum {string}
             */
            state: "off" | "idle" | "updating";
            /** @description Whose vectors answer searches; null until the first are complete. */
            model: components["schemas"]["Model"] | null;
            /** @description How many images it has for searches. */
            images: number;
            /** @description How many files cannot be read. */
            failed: number;
            /** @description How many files are gone from the folder, but kept in the index: nearly all were gone at once, as when a disk is not mounted. */
            missing: number;
            /** @description Of this or the last update: files that are embedded. */
            done: number;
            /** @description Of this or the last update: files that are new or have changed. */
            total: number;
            /** @description The server's model, while its vectors are not complete; else null. */
            next_model: components["schemas"]["Model"] | null;
            /** @description The model that re-ranks text searches, and embeds the library in the background; null if there is none. */
            refiner: components["schemas"]["Model"] | null;
            /** @description How many images the refiner has embedded. */
            refined: number;
            /** @description Why the last update failed or did not forget what is missing, as a sentence; null if all is well. */
            error: string | null;
        };
        /** @description The installed models. */
        Models: {
            /**
             * @description What this is.
             * @constant
             */
            object: "list";
            /** @description That of requests which choose none first, then by name. */
            data: components["schemas"]["InstalledModel"][];
            /** @description Models that write captions for a describer; the field `model` does not take them. */
            captioners: components["schemas"]["InstalledCaptioner"][];
            /** @description Models that the server can take up with `POST /v1/models/{name}/use`; only for those who may ask for it. */
            offered?: components["schemas"]["OfferedModel"][];
            /** @description The model that the server is taking up, for the same people; null if there is none. */
            change?: components["schemas"]["ModelChange"] | null;
        };
        /** @description A model that the server can take up. */
        OfferedModel: {
            /** @description Its name. */
            name: string;
            /** @description What its publishers call it. */
            title: string;
            /** @description What it is good for, in English. */
            use: string;
            /** @description Of the weights, an SPDX expression. */
            licence: string;
            /** @description Of its files. */
            bytes: number;
            /** @description Whether they are there already. */
            installed: boolean;
            /** @description Whether images can be searched by words with it. */
            reads_words: boolean;
            /** @description Whether it describes groups in its own words, and does not group. */
            writes_captions: boolean;
            /** @description Whether it is the one to take for what it is good for. */
            recommended: boolean;
            /** @description Whether this program has never been tested with its published weights. An untested model is never recommended. */
            untested: boolean;
        };
        /** @description A model on its way into the server. */
        ModelChange: {
            /** @description The model's name. */
            name: string;
            /**
             * @description `coming`: its files are brought and tried; `ready`: the server is loading it; `failed`: `message` says why.
             * @enum {string}
             */
            state: "coming" | "ready" | "failed";
            /** @description Bytes that are there. */
            done: number;
            /** @description Bytes of all its files. */
            total: number;
            /** @description A sentence for people, in English. */
            message: string | null;
        };
        /** @description A model that writes captions. */
        InstalledCaptioner: {
            /** @description NAME@VERSION. */
            id: string;
            /**
             * @description What this is.
             * @constant
             */
            object: "model";
            /** @description The model's name. */
            name: string;
            /** @description The version of its manifest. */
            version: string;
            /** @description SHA-256 of its weights. */
            weights_sha256: string;
            /** @description Of the weights, an SPDX expression. */
            licence: string;
            /** @description Side of the square that it sees, in pixels. */
            input_size: number;
            /** @description What kind of captioner it is, which is also the describer that uses it. */
            architecture: string;
        };
        /** @description A model that a request may choose. */
        InstalledModel: {
            /** @description NAME@VERSION, as the field `model` takes it. */
            id: string;
            /**
             * @description What this is.
             * @constant
             */
            object: "model";
            /** @description The model's name. */
            name: string;
            /** @description The version of its manifest. */
            version: string;
            /** @description SHA-256 of its weights. */
            weights_sha256: string;
            /** @description Of the weights, an SPDX expression. */
            licence: string;
            /** @description Side of the square that it sees, in pixels. */
            input_size: number;
            /** @description Numbers per embedding. */
            dimension: number;
            /** @description Classes that it knows; 0 if none. */
            classes: number;
            /** @description Whether it has a text tower: its images can be searched by words. */
            reads_words: boolean;
            /** @description Whether it is in memory at the moment. */
            loaded: boolean;
            /** @description Whether requests that choose none get it. */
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
            /** @description Whether the server asks the client for a key. */
            needs_key: boolean;
            /** @description What the key is called. */
            name: string | null;
            /**
             * @description What the client may do; null if it has to show a key first.
             * @enum {string|null}
             */
            rights: "read" | "write" | "admin" | null;
        };
        /** @description What this server is and what it takes. */
        Info: {
            /**
             * @description The program's name.
             * @constant
             */
            name: "Image Cluster AI";
            /** @description The program's version. */
            version: string;
            model: components["schemas"]["Model"];
            /** @description The limits of one request. What is beyond is refused with the limit that was hit. */
            limits: {
                /** @description Files in one request. */
                max_images: number;
                /** @description Bytes of one file. */
                max_file_bytes: number;
                /** @description Bytes of one request. */
                max_request_bytes: number;
                /** @description Pixels of one image, width times height. */
                max_pixels: number;
                /** @description Requests that are grouped and described at once. Further ones wait in line. */
                max_requests: number;
            };
            /** @description Values of `strategy`. */
            strategies: components["schemas"]["Groups"]["strategy"][];
            /** @description Values of `noise`. */
            noise: components["schemas"]["ClusterForm"]["noise"][];
            /** @description Values of `describer`. */
            describers: components["schemas"]["Groups"]["describer"][];
            /** @description Values of `language`. */
            languages: components["schemas"]["Groups"]["language"][];
            /** @description What a request gets that says nothing else. */
            defaults: {
                /**
                 * @description Of `strategies`.
                 * @enum {string}
                 */
                strategy: "auto" | "hdbscan" | "agglomerative" | "kmeans" | "poc" | "events";
                /**
                 * @description Of `describers`.
                 * @enum {string}
                 */
                describer: "auto" | "cascade" | "concepts" | "zero-shot" | "smolvlm" | "florence" | "blip" | "openai" | "none";
                /**
                 * @description Of `languages`.
                 * @enum {string}
                 */
                language: "en" | "pt" | "es";
            };
            /** @description The options of `POST /v1/cluster` by the names of their fields: a JSON schema for each, whose `default` is what this server does without the field, and whose `x-strategies`, where not all do, are the strategies that take it. */
            options: {
                [key: string]: Record<string, never>;
            };
            /** @description Formats that can be read; which ones depends on how the program was built. */
            formats: string[];
            /** @description All kinds of files that people call a picture or a film, for clients that choose what to send. */
            file_types: {
                /** @description As in `formats`. */
                format: string;
                /** @description The same for people, such as `JPEG XL`. */
                title: string;
                /** @description What such files' names end with, after a dot. */
                suffixes: string[];
                /** @description Whether it is one of `formats`. */
                read: boolean;
                /** @description Whether some browsers cannot show it. */
                foreign: boolean;
            }[];
        };
        /** @description The server is well. */
        Health: {
            /**
             * @description Always `ok`.
             * @constant
             */
            status: "ok";
        };
        /** @description One of the server-sent events: its `event:` line, one `data:` line of JSON, and an empty line. `progress` comes about ten times a second at most, and at the end of each stage; `result` or `error` is the last event. A comment, `: keep-alive`, fills ten seconds of silence. */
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
             * @description The language of the words, where they fit several.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /**
             * @description How many images are given at most.
             * @default 20
             */
            limit?: number;
            /**
             * @description The least score. With -1, images that do not match are left out.
             * @default -1
             */
            threshold?: number;
        };
        SimilarQuery: {
            /** @description The `image_id` of an image of the library that the others are compared with; for one that has `path_bytes`, these bytes, percent-encoded. */
            image_id: string;
            /**
             * @description How many images are given at most.
             * @default 20
             */
            limit?: number;
            /**
             * @description The least score.
             * @default -1
             */
            threshold?: number;
        };
        CollectionsQuery: {
            /**
             * @description Also name the covers of so many groups of each.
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
            /** @description Only those with this tag. */
            tag?: string;
            /** @description Only those with this in their name, in large or small letters. */
            name?: string;
            /** @description Only those in this folder of the collection, or below it: `2019/summer`. */
            folder?: string;
            /**
             * @description Only those whose files have so many bytes or more.
             * @default 0
             */
            min_size?: number;
            /** @description Only those whose files have so many bytes or fewer. */
            max_size?: number;
            /** @description Only those taken at this time or later: `2024-05-01`. */
            taken_from?: string;
            /** @description Only those taken up to the end of this day or at this time. */
            taken_to?: string;
            /** @description Only those of this camera, as `camera` of an image has it. */
            camera?: string;
            /** @description Only those whose subject shows this colour. */
            colour?: components["schemas"]["Colour"];
            /** @description Only those taken in this town, region or country: its GeoNames id, or its name in English, Portuguese, Spanish or the local language. A name stands for all places so called; `Lagos, Portugal` narrows it down. An unknown place matches no image. */
            place?: string;
            /**
             * @description The language of place names.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /** @description Only those taken within 25 km of this latitude and longitude, in degrees: `41.38,2.17`. */
            near?: string;
            /** @description Only these, numbers of up to 100 images: `12,15`. */
            images?: string;
            /** @description Only images with one of these quality flags: `blurred,dark`, or `any`. */
            flag?: string;
            /**
             * @description Only those that cannot be read.
             * @default false
             */
            problem?: boolean;
            /**
             * @description Also count the tags, colours, cameras and places of all that are found.
             * @default false
             */
            facets?: boolean;
            /**
             * @description Images of a page.
             * @default 100
             */
            limit?: number;
            /** @description `next` of the page before. */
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
        GroupsQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /**
             * @description With those that are hidden.
             * @default false
             */
            hidden?: boolean;
            /**
             * @description Groups of a page.
             * @default 100
             */
            limit?: number;
            /**
             * @description At most so many images of each group.
             * @default 12
             */
            members?: number;
            /** @description `next` of the page before. */
            cursor?: string;
        };
        GroupQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
        };
        SearchCollectionQuery: {
            /** @description What the images should show, and when and where they were taken: `beach in Portugal 2024`. Words in double quotes are never dates or places. */
            text?: string;
            /**
             * @description Decides where the words of `text` fit several languages; also the language of place names.
             * @default en
             * @enum {string}
             */
            language?: "en" | "pt" | "es";
            /** @description Numbers of up to 100 images: `12,15`. */
            images?: string;
            /**
             * @description At most so many.
             * @default 20
             */
            limit?: number;
            /**
             * @description The least score. For a text, a value above -1 replaces the search's own cut-off.
             * @default -1
             */
            threshold?: number;
        };
        IssuesQuery: {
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
            /** @description `next` of the page before. */
            cursor?: string;
        };
        OutliersQuery: {
            /**
             * @description Which grouping; 0 is the first.
             * @default 0
             */
            grouping?: number;
            /** @description Only these, numbers of up to 100 images: `12,15`. */
            images?: string;
            /**
             * @description At most so many.
             * @default 100
             */
            limit?: number;
            /**
             * @description The least score.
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
             * @description At most so many doubtful images.
             * @default 100
             */
            limit?: number;
        };
        CompareGroupingsQuery: {
            /**
             * @description One grouping; 0 is the first.
             * @default 0
             */
            before?: number;
            /**
             * @description The other one.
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
             * @description Whether to include images that are in a hidden group of any grouping.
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
export type CollectionHits = components['schemas']['CollectionHits'];
export type Agreement = components['schemas']['Agreement'];
export type Labels = components['schemas']['Labels'];
export type Comparison = components['schemas']['Comparison'];
export type Timeline = components['schemas']['Timeline'];
export type Map = components['schemas']['Map'];
export type Collection = components['schemas']['Collection'];
export type Role = components['schemas']['Role'];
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
export type GroupingJob = components['schemas']['GroupingJob'];
export type Decision = components['schemas']['Decision'];
export type DecisionKind = components['schemas']['DecisionKind'];
export type Decisions = components['schemas']['Decisions'];
export type NewDecision = components['schemas']['NewDecision'];
export type Decided = components['schemas']['Decided'];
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
export type GroupsQuery = components['schemas']['GroupsQuery'];
export type GroupQuery = components['schemas']['GroupQuery'];
export type SearchCollectionQuery = components['schemas']['SearchCollectionQuery'];
export type IssuesQuery = components['schemas']['IssuesQuery'];
export type OutliersQuery = components['schemas']['OutliersQuery'];
export type LabelsQuery = components['schemas']['LabelsQuery'];
export type CompareGroupingsQuery = components['schemas']['CompareGroupingsQuery'];
export type TimelineQuery = components['schemas']['TimelineQuery'];
export type MapQuery = components['schemas']['MapQuery'];
export type JobsQuery = components['schemas']['JobsQuery'];
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
