-- SPDX-License-Identifier: Apache-2.0
-- The schema of the collection store in SQLite (collections.db), as it is after all migrations.
-- The program does not read this file. To change the schema, add a migration for each database and
-- edit this file; tests/integration/test_schema.py compares it with a new SQLite store.
--
-- The sources, below src/adapters/stores/:
--   sqlite/collections/collection_schema.c   the migrations of this schema
--   postgres/tables.c                        the migrations for PostgreSQL
--   sqlite/index/index_schema.c              the search index (index.db), a separate database
--
-- PostgreSQL has the same tables, with these differences:
--   * Its formats are numbered separately, in the table ica_migrations.
--   * Integers are bigint, most flags boolean, and blobs bytea. Texts sort bytewise (COLLATE "C").
--   * Some indexes differ: a folder, for example, is unique by its hash.
--   * vectors.in_collection repeats the image's collection. With pgvector, vector_indexes lists
--     further tables that hold the nearest-neighbour indexes.
--   * An event gets its id when its transaction commits, so that ids become visible in order.
--   * It also holds what servers share: access_keys, logins, quotas, responses and realm.
--   * It always has blob_store, the id of the store of uploads and previews. SQLite gets that
--     table and the index previews_by_blob only if those are kept outside its folder.
--
-- Times count from 1970, in seconds unless the name ends in _ms or _ns. Blobs are little-endian:
-- lists hold 64-bit integers, and vectors 32-bit floats. Paths are blobs, as they may not be UTF-8.

PRAGMA application_id = 0x49434143; -- "ICAC"
PRAGMA user_version = 22;

---- Collections and images ------------------------------------------------------------------------

CREATE TABLE collections (
    id TEXT PRIMARY KEY NOT NULL,
    name TEXT NOT NULL,
    folder BLOB UNIQUE, -- NULL if the images were uploaded
    created INTEGER NOT NULL,
    -- Image numbers and group ids are never reused.
    next_image INTEGER NOT NULL DEFAULT 1,
    next_group INTEGER NOT NULL DEFAULT 0,
    -- The revision grows with each change that clients should see. The next three columns hold its
    -- value at the last change of each part.
    revision INTEGER NOT NULL DEFAULT 1,
    images_revision INTEGER NOT NULL DEFAULT 1,
    groupings_revision INTEGER NOT NULL DEFAULT 1,
    decisions_revision INTEGER NOT NULL DEFAULT 1,
    n_images INTEGER NOT NULL DEFAULT 0,
    has_news INTEGER NOT NULL DEFAULT 0, -- images have changed, and no revision has announced it
    owner TEXT NOT NULL DEFAULT '', -- the id of an API key
    n_text_revisions INTEGER NOT NULL DEFAULT 0, -- how many latest revisions conflict with no edit
    has_videos INTEGER NOT NULL DEFAULT 0, -- it takes videos as well as photos
    chosen_grouping INTEGER NOT NULL DEFAULT 0 -- the id of the one that the page shows, or 0
);

-- The API keys that a collection is shared with.
CREATE TABLE grants (
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    key TEXT NOT NULL, -- its id
    can_write INTEGER NOT NULL,
    is_view_only INTEGER NOT NULL DEFAULT 0, -- it gets no hidden images
    PRIMARY KEY (collection, key)
);

-- One row for each file. Large values have tables of their own, so that listings read little.
CREATE TABLE images (
    id INTEGER PRIMARY KEY,
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    number INTEGER NOT NULL, -- the image's id in the API, in groupings and in decisions
    path BLOB NOT NULL, -- the path below the folder, or the name of the upload
    sha256 TEXT NOT NULL,
    size INTEGER NOT NULL,
    mtime_ns INTEGER NOT NULL,
    problem TEXT, -- NULL if readable, '' if not an image, otherwise the error
    is_gone INTEGER NOT NULL, -- the file has left the folder
    format TEXT,
    width INTEGER NOT NULL,
    height INTEGER NOT NULL,
    orientation INTEGER NOT NULL,
    taken_at TEXT NOT NULL, -- the date as Exif writes it; '' if unknown
    date_kind INTEGER NOT NULL, -- where the date came from
    utc_offset TEXT NOT NULL,
    camera TEXT NOT NULL,
    lens TEXT NOT NULL,
    latitude REAL,
    longitude REAL,
    rating INTEGER NOT NULL,
    notes TEXT, -- the title, keywords and other texts of the metadata
    sharpness REAL NOT NULL,
    tags TEXT NOT NULL, -- what the model sees: 'dog, outdoors'
    seen_by INTEGER, -- the last model that embedded the image
    n_seen INTEGER, -- the length of that model's output
    colours INTEGER NOT NULL DEFAULT 0, -- a bit for each colour that covers at least a quarter
    sidecar TEXT, -- the hash of the XMP file that was uploaded with the image
    sidecar_naming INTEGER NOT NULL DEFAULT 0,
    ctime_ns INTEGER NOT NULL DEFAULT 0,
    facts_stamp INTEGER NOT NULL DEFAULT 0, -- a hash of the metadata's sources; -1: read it again
    quality BLOB, -- a byte for each fault's score; NULL until measured
    flags INTEGER NOT NULL DEFAULT 0, -- a bit for each quality flag
    traits INTEGER NOT NULL DEFAULT 0, -- bits from the metadata, such as "part of a bracket"
    -- If a user corrects the date or place, these keep the earlier values for undo.
    own_taken_at TEXT,
    own_date_kind INTEGER,
    own_utc_offset TEXT,
    own_latitude REAL,
    own_longitude REAL,
    is_placed INTEGER NOT NULL DEFAULT 0, -- a user has corrected the place
    duration_ms INTEGER NOT NULL DEFAULT 0, -- 0 for a photo
    inode INTEGER NOT NULL DEFAULT 0, -- 0: unknown
    UNIQUE (collection, number)
);
CREATE INDEX images_by_content ON images (sha256);
CREATE INDEX images_by_sidecar ON images (sidecar) WHERE sidecar IS NOT NULL;
CREATE INDEX flagged_images ON images (collection, number, flags) WHERE flags > 0;
CREATE INDEX unmeasured_images ON images (collection, number) WHERE quality IS NULL;
-- Filters scan this covering index instead of the table.
CREATE INDEX images_to_filter ON images (collection, number, is_gone, problem, size, colours,
    taken_at, camera, latitude, longitude, tags, path);

CREATE TABLE previews (
    image INTEGER PRIMARY KEY REFERENCES images (id) ON DELETE CASCADE,
    jpeg BLOB NOT NULL -- the JPEG, or its 64-digit hash if it is in the blob store
);

-- Tiny copies of the images, for comparing near-duplicates.
CREATE TABLE miniatures (
    image INTEGER PRIMARY KEY REFERENCES images (id) ON DELETE CASCADE,
    width INTEGER NOT NULL,
    height INTEGER NOT NULL,
    colours BLOB NOT NULL,
    samples BLOB NOT NULL
);

---- Embeddings ------------------------------------------------------------------------------------

CREATE TABLE models (
    id INTEGER PRIMARY KEY,
    name TEXT NOT NULL,
    version TEXT NOT NULL,
    weights_sha256 TEXT NOT NULL,
    UNIQUE (name, version, weights_sha256)
);

-- An id is never reused, so it tells a cached embedding from its replacement.
CREATE TABLE vectors (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    image INTEGER NOT NULL REFERENCES images (id) ON DELETE CASCADE,
    model INTEGER NOT NULL REFERENCES models (id),
    n_numbers INTEGER NOT NULL, -- the embedding's dimensions plus the model's classes
    vector BLOB NOT NULL,
    UNIQUE (image, model)
);
CREATE INDEX vectors_by_model ON vectors (model, image, n_numbers);

-- The class probabilities and colour shares that were computed with an embedding.
CREATE TABLE looks (
    image INTEGER NOT NULL,
    model INTEGER NOT NULL,
    classes BLOB NOT NULL,
    colours BLOB NOT NULL,
    UNIQUE (image, model),
    FOREIGN KEY (image, model) REFERENCES vectors (image, model) ON DELETE CASCADE
);

-- What analysers have found, such as faces. An analyser is a row of `models` without a hash, and is
-- on while it has a pass. An image that it has analysed has an empty row in `vectors`.
-- When an image changes, its faces move to the version 'former' of their analyser until they are
-- found again.
CREATE TABLE annotations (
    image INTEGER NOT NULL,
    model INTEGER NOT NULL,
    cell INTEGER NOT NULL, -- where its centre first was in a grid of 32 x 32; its id in the image
    cluster INTEGER NOT NULL DEFAULT 0, -- 0 until it is grouped
    box BLOB NOT NULL, -- four floats: x, y, width and height, as fractions of the upright image
    time_ms INTEGER NOT NULL,
    text TEXT NOT NULL, -- for a face, its name in the photo's metadata
    score REAL NOT NULL,
    vector BLOB NOT NULL,
    words TEXT NOT NULL DEFAULT '', -- an image's text without case, accents and punctuation
    UNIQUE (image, model, cell),
    FOREIGN KEY (image, model) REFERENCES vectors (image, model) ON DELETE CASCADE
);
CREATE INDEX ungrouped_annotations ON annotations (model) WHERE cluster = 0;

-- The full-text index of `words`. An image's text is one annotation, so the row id is the image.
CREATE VIRTUAL TABLE word_index USING fts5 (words, content = '', tokenize = ascii);
CREATE TRIGGER words_added AFTER INSERT ON annotations WHEN new.words <> '' BEGIN
    INSERT INTO word_index (rowid, words) VALUES (new.image, new.words);
END;
CREATE TRIGGER words_deleted AFTER DELETE ON annotations WHEN old.words <> '' BEGIN
    INSERT INTO word_index (word_index, rowid, words) VALUES ('delete', old.image, old.words);
END;

-- The models that have embedded a collection. The revision grows with each change of an image.
CREATE TABLE collection_models (
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    model INTEGER NOT NULL REFERENCES models (id),
    revision INTEGER NOT NULL,
    PRIMARY KEY (collection, model)
);

---- What clustering found, and what users decided -------------------------------------------------

-- One way of grouping a collection, before any manual edit.
CREATE TABLE groupings (
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    id INTEGER NOT NULL,
    name TEXT NOT NULL,
    settings TEXT NOT NULL, -- the options that were given: 'strategy=kmeans&clusters=12'
    reason TEXT NOT NULL, -- a sentence that explains the groups
    is_due INTEGER NOT NULL, -- the images must be clustered again
    places BLOB NOT NULL, -- triples of image number, group id and position in the group
    captures_stamp INTEGER NOT NULL DEFAULT 0, -- identifies the input of the last clustering
    -- In a grouping by category: the result before any answer, and a hash of the answers learnt.
    drafts BLOB NOT NULL DEFAULT x'', -- triples of image number, group id and 1 if confirmed
    answers_stamp INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (collection, id)
);

-- Generated group names. The one with the highest decision that is not undone is in effect.
CREATE TABLE group_texts (
    collection TEXT NOT NULL,
    grouping INTEGER NOT NULL,
    group_id INTEGER NOT NULL,
    text TEXT NOT NULL,
    score REAL NOT NULL, -- how well the members support the name, from 0 to 1
    origin INTEGER NOT NULL, -- enum ica_text_origin
    decision INTEGER NOT NULL, -- the latest merge, split or move before the name was written
    n_members INTEGER NOT NULL,
    members BLOB NOT NULL, -- a sample of the images that were described
    theme TEXT NOT NULL DEFAULT '',
    label TEXT NOT NULL DEFAULT '', -- a sorted group's key, in English: 'dogs/dog/in the snow'
    is_broad INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (collection, grouping, group_id, decision),
    FOREIGN KEY (collection, grouping) REFERENCES groupings (collection, id) ON DELETE CASCADE
);

-- The log of manual edits. It cannot be recomputed from the photos.
CREATE TABLE decisions (
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    number INTEGER NOT NULL,
    kind TEXT NOT NULL,
    is_undone INTEGER NOT NULL, -- 1: undone; 2: can no longer be redone
    decided INTEGER NOT NULL, -- the time of the edit
    -- The next four columns record the group as it was, to find it again after reclustering.
    group_id INTEGER NOT NULL,
    last_image INTEGER NOT NULL, -- the collection's highest image number
    group_size INTEGER NOT NULL,
    witnesses BLOB NOT NULL, -- a sample of the group's members
    images BLOB NOT NULL,
    text TEXT NOT NULL,
    scope INTEGER NOT NULL DEFAULT 0, -- the groupings that the edit affects: ica_grouping_scope()
    theme TEXT, -- the theme that the edit renames
    group_ids BLOB NOT NULL DEFAULT x'', -- the other groups of a merge, or of 'differ'
    tells_merges INTEGER NOT NULL DEFAULT 0, -- 0: from before format 19, so a merge may lack group_ids
    contents BLOB NOT NULL DEFAULT x'', -- in a choice between files: their hashes then, 60 bits each
    heirs BLOB NOT NULL DEFAULT x'', -- per image of a cull: who gets its place in albums after undo
    continues INTEGER NOT NULL DEFAULT 0, -- 1: undone and redone with the decision before it
    note TEXT, -- how a client describes its step
    PRIMARY KEY (collection, number)
);
CREATE INDEX decisions_by_state ON decisions (collection, is_undone, number);

---- The groups that users see: decisions replayed over groupings, with each change ----------------

CREATE TABLE groups (
    collection TEXT NOT NULL,
    grouping INTEGER NOT NULL,
    id INTEGER NOT NULL,
    size INTEGER NOT NULL,
    last_taken_at TEXT NOT NULL,
    name TEXT,
    description TEXT,
    cover INTEGER NOT NULL DEFAULT 0, -- the image that a user chose, or 0
    is_hidden INTEGER NOT NULL DEFAULT 0,
    is_pinned INTEGER NOT NULL DEFAULT 0,
    first_taken_at TEXT NOT NULL DEFAULT '',
    theme TEXT,
    PRIMARY KEY (collection, grouping, id),
    FOREIGN KEY (collection, grouping) REFERENCES groupings (collection, id) ON DELETE CASCADE
) WITHOUT ROWID;
CREATE INDEX groups_in_order ON groups (collection, grouping, is_pinned DESC, size DESC, id);
CREATE INDEX groups_by_date
    ON groups (collection, grouping, is_pinned DESC, first_taken_at = '', first_taken_at, id);

CREATE TABLE assignments (
    collection TEXT NOT NULL,
    grouping INTEGER NOT NULL,
    image INTEGER NOT NULL, -- images.number
    group_id INTEGER NOT NULL, -- -1 if the image is in no group
    position INTEGER NOT NULL,
    found_position INTEGER NOT NULL, -- the position that clustering gave the image
    PRIMARY KEY (collection, grouping, image),
    FOREIGN KEY (collection, grouping) REFERENCES groupings (collection, id) ON DELETE CASCADE
) WITHOUT ROWID;
CREATE INDEX assignments_by_group ON assignments (collection, grouping, group_id, position);

-- The groupings whose decisions have been replayed.
CREATE TABLE replays (
    collection TEXT NOT NULL,
    grouping INTEGER NOT NULL,
    has_followers INTEGER NOT NULL, -- images had joined a group whose creation was undone
    PRIMARY KEY (collection, grouping),
    FOREIGN KEY (collection, grouping) REFERENCES groupings (collection, id) ON DELETE CASCADE
);

-- The decisions that have no effect on the first grouping.
CREATE TABLE void_decisions (
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    number INTEGER NOT NULL,
    PRIMARY KEY (collection, number)
) WITHOUT ROWID;

-- The images that views and exports leave out, in every grouping.
CREATE TABLE hidden_images (
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    image INTEGER NOT NULL, -- images.number
    PRIMARY KEY (collection, image)
) WITHOUT ROWID;

---- Cached results --------------------------------------------------------------------------------

-- The two-dimensional similarity map.
CREATE TABLE maps (
    collection TEXT PRIMARY KEY NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    places BLOB NOT NULL -- each image's number, then its x and y as 64-bit floats
);

-- Results that are slow to compute. One is used only while its inputs are unchanged.
CREATE TABLE derived_results (
    id INTEGER PRIMARY KEY,
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    name TEXT NOT NULL,
    inputs TEXT NOT NULL,
    content BLOB NOT NULL,
    UNIQUE (collection, name)
);

---- Jobs. A row belongs to the process `owner` until `lease_ms`; then another may take it. --------

-- A job brings a collection up to date.
CREATE TABLE jobs (
    id TEXT PRIMARY KEY NOT NULL,
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    state TEXT NOT NULL,
    forgets_missing INTEGER NOT NULL, -- drop missing files even if nearly all are missing
    created_ms INTEGER NOT NULL,
    changed_ms INTEGER NOT NULL,
    owner TEXT NOT NULL DEFAULT '',
    lease_ms INTEGER NOT NULL DEFAULT 0,
    stage TEXT NOT NULL DEFAULT '',
    done INTEGER NOT NULL DEFAULT 0,
    total INTEGER NOT NULL DEFAULT 0,
    message TEXT NOT NULL DEFAULT '',
    is_known_only INTEGER NOT NULL DEFAULT 0 -- before an export: add no picture, and drop none
);
CREATE INDEX jobs_by_state ON jobs (state, created_ms);

-- Several processes share a job's images in batches.
CREATE TABLE job_batches (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    job TEXT NOT NULL REFERENCES jobs (id) ON DELETE CASCADE,
    model TEXT NOT NULL,
    n_tasks INTEGER NOT NULL,
    owner TEXT NOT NULL DEFAULT '',
    lease_ms INTEGER NOT NULL DEFAULT 0,
    is_done INTEGER NOT NULL DEFAULT 0,
    n_embedded INTEGER NOT NULL DEFAULT 0,
    n_failed INTEGER NOT NULL DEFAULT 0,
    failure TEXT NOT NULL DEFAULT '',
    tasks BLOB NOT NULL
);
CREATE INDEX job_batches_by_state ON job_batches (is_done, id);
CREATE INDEX job_batches_by_job ON job_batches (job, is_done, n_tasks, n_embedded, n_failed);

-- A job's new owner makes its own batches, so the old ones must not be written.
CREATE TRIGGER drop_job_batches AFTER UPDATE OF state, owner ON jobs
WHEN new.state <> 'running' OR new.owner <> old.owner BEGIN
    DELETE FROM job_batches WHERE job = old.id;
END;

-- A row is added when a job is taken, and deleted when its owner reports an outcome. So whoever
-- takes a job and finds a row knows that the last owner has died.
CREATE TABLE job_attempts (
    collection TEXT PRIMARY KEY NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    n_deaths INTEGER NOT NULL DEFAULT 0,
    n_vectors INTEGER NOT NULL DEFAULT 0, -- at the last death; a change starts the count again
    given_up TEXT -- the job that was given up; the row then stays until a user asks for another
);

-- Locks for work that only one process should do.
CREATE TABLE locks (
    name TEXT PRIMARY KEY NOT NULL,
    owner TEXT NOT NULL,
    lease_ms INTEGER NOT NULL
);

---- Embedding with a second model, in the background ----------------------------------------------

CREATE TABLE embedding_passes (
    collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,
    model INTEGER NOT NULL REFERENCES models (id),
    not_before_ms INTEGER NOT NULL DEFAULT 0,
    logged_ms INTEGER NOT NULL DEFAULT 0, -- the time of the last progress event
    is_shared INTEGER NOT NULL DEFAULT 0, -- others than the owner see an analyser's results
    is_selective INTEGER NOT NULL DEFAULT 0, -- an analyser skips unpromising images
    PRIMARY KEY (collection, model)
);

-- The images that a pass has yet to embed. The triggers below keep this table up to date.
CREATE TABLE embedding_queue (
    image INTEGER NOT NULL REFERENCES images (id) ON DELETE CASCADE,
    model INTEGER NOT NULL,
    collection TEXT NOT NULL,
    priority INTEGER NOT NULL DEFAULT 0,
    not_before_ms INTEGER NOT NULL DEFAULT 0, -- the end of a lease, or the time of a retry
    attempts INTEGER NOT NULL DEFAULT 0, -- the number of failures
    PRIMARY KEY (image, model)
) WITHOUT ROWID;
CREATE INDEX embedding_queue_in_order ON embedding_queue (model, priority, image);
CREATE INDEX embedding_queue_by_pass ON embedding_queue (collection, model, attempts);

CREATE TRIGGER pass_started AFTER INSERT ON embedding_passes BEGIN
    INSERT INTO embedding_queue (image, model, collection)
    SELECT images.id, model, collection FROM images JOIN embedding_passes AS pass USING (collection)
    WHERE NOT is_gone AND problem IS NULL AND NOT EXISTS
        (SELECT 1 FROM vectors WHERE vectors.image = images.id AND vectors.model = pass.model)
        AND pass.collection = new.collection AND pass.model = new.model;
END;

CREATE TRIGGER image_added AFTER INSERT ON images BEGIN
    INSERT INTO embedding_queue (image, model, collection)
    SELECT images.id, model, collection FROM images JOIN embedding_passes AS pass USING (collection)
    WHERE NOT is_gone AND problem IS NULL AND NOT EXISTS
        (SELECT 1 FROM vectors WHERE vectors.image = images.id AND vectors.model = pass.model)
        AND images.id = new.id;
END;

CREATE TRIGGER image_changed AFTER UPDATE ON images
WHEN (new.sha256, new.path, new.ctime_ns, new.is_gone, new.problem)
    IS NOT (old.sha256, old.path, old.ctime_ns, old.is_gone, old.problem) BEGIN
    DELETE FROM embedding_queue WHERE image = new.id;
    INSERT INTO embedding_queue (image, model, collection)
    SELECT images.id, model, collection FROM images JOIN embedding_passes AS pass USING (collection)
    WHERE NOT is_gone AND problem IS NULL AND NOT EXISTS
        (SELECT 1 FROM vectors WHERE vectors.image = images.id AND vectors.model = pass.model)
        AND images.id = new.id;
END;

-- It is turned or stretched anew (ICA_TRAIT_STRETCHED), which deletes its embeddings.
CREATE TRIGGER image_redrawn AFTER UPDATE ON images
WHEN (new.orientation, new.traits & 256) IS NOT (old.orientation, old.traits & 256) BEGIN
    DELETE FROM embedding_queue WHERE image = new.id;
    INSERT INTO embedding_queue (image, model, collection)
    SELECT images.id, model, collection FROM images JOIN embedding_passes AS pass USING (collection)
    WHERE NOT is_gone AND problem IS NULL AND NOT EXISTS
        (SELECT 1 FROM vectors WHERE vectors.image = images.id AND vectors.model = pass.model)
        AND images.id = new.id;
END;

CREATE TRIGGER image_embedded AFTER INSERT ON vectors BEGIN
    DELETE FROM embedding_queue WHERE image = new.image AND model = new.model;
END;

---- Events ----------------------------------------------------------------------------------------

-- The last 1,000 events, which servers relay to their clients. Triggers write an event in the
-- transaction of its change.
CREATE TABLE events (
    id INTEGER PRIMARY KEY,
    kind TEXT NOT NULL,
    collection TEXT NOT NULL,
    revision INTEGER,
    -- The remaining columns hold the progress of a job or an embedding pass.
    job TEXT,
    state TEXT,
    stage TEXT,
    done INTEGER,
    total INTEGER,
    message TEXT,
    created_ms INTEGER,
    changed_ms INTEGER,
    failed INTEGER
);

CREATE TRIGGER events_pruned AFTER INSERT ON events BEGIN
    DELETE FROM events WHERE id <= new.id - 1000;
END;

CREATE TRIGGER collection_changed AFTER UPDATE OF revision ON collections
WHEN new.revision != old.revision BEGIN
    INSERT INTO events (kind, collection, revision) VALUES ('changed', new.id, new.revision);
END;

CREATE TRIGGER collection_deleted BEFORE DELETE ON collections BEGIN
    UPDATE jobs SET state = 'cancelled', changed_ms = strftime('%s', 'now') * 1000
    WHERE collection = old.id AND state IN ('waiting', 'running');
    INSERT INTO events (kind, collection, revision) VALUES ('deleted', old.id, old.revision);
END;

CREATE TRIGGER job_changed AFTER UPDATE OF state, stage, done, total ON jobs
WHEN (new.state, new.stage, new.done, new.total)
    != (old.state, old.stage, old.done, old.total) BEGIN
    INSERT INTO events
        (kind, collection, job, state, stage, done, total, message, created_ms, changed_ms)
    VALUES ('job', new.collection, new.id, new.state, new.stage, new.done, new.total, new.message,
        new.created_ms, new.changed_ms);
END;
