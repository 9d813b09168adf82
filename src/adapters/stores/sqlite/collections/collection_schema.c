/* SPDX-License-Identifier: Apache-2.0 */
/* The tables of collections. Data read for every page (images) is separate from large, rarely read
 * data (vectors, previews, and miniatures: tiny copies for comparing near-duplicates). Lists are
 * packed 64-bit integers, vectors 32-bit floats, both little-endian. */
#include "adapters/stores/sqlite/collections/collection_schema.h"

#include "adapters/stores/sql/collections/assignments.h"
#include "adapters/stores/sql/jobs/job_lease.h"
#include "base/memory.h"

/* Users' edits (decisions) cannot be recomputed, so each commit waits for the disk. */
static const char settings[] = "PRAGMA page_size = 16384;"
                               "PRAGMA auto_vacuum = INCREMENTAL;"
                               "PRAGMA journal_mode = WAL;"
                               "PRAGMA synchronous = FULL;"
                               "PRAGMA secure_delete = ON;"
                               "PRAGMA foreign_keys = ON;";

/* Derived from groupings and decisions: assignments.h. */
#define ASSIGNMENT_TABLES(create)                                                                  \
    create                                                                                         \
        " replays ("                                                                               \
        "  collection TEXT NOT NULL, grouping INTEGER NOT NULL, has_followers INTEGER NOT NULL,"   \
        "  PRIMARY KEY (collection, grouping), " OF_GROUPING ");" create " assignments ("          \
        "  collection TEXT NOT NULL, grouping INTEGER NOT NULL, image INTEGER NOT NULL,"           \
        "  group_id INTEGER NOT NULL," /* -1: none */                                              \
        "  position INTEGER NOT NULL, found_position INTEGER NOT NULL,"                            \
        "  PRIMARY KEY (collection, grouping, image), " OF_GROUPING ") WITHOUT ROWID;"             \
        "CREATE INDEX assignments_by_group ON assignments (collection, grouping, group_id, "       \
        "position);" create " groups ("                                                            \
        "  collection TEXT NOT NULL, grouping INTEGER NOT NULL, id INTEGER NOT NULL,"              \
        "  size INTEGER NOT NULL, last_taken_at TEXT NOT NULL, name TEXT, description TEXT,"       \
        "  cover INTEGER NOT NULL DEFAULT 0," /* chosen by a user */                               \
        "  is_hidden INTEGER NOT NULL DEFAULT 0, is_pinned INTEGER NOT NULL DEFAULT 0,"            \
        "  PRIMARY KEY (collection, grouping, id), " OF_GROUPING ") WITHOUT ROWID;"                \
        "CREATE INDEX groups_in_order ON groups (collection, grouping, is_pinned DESC, size "      \
        "DESC, id);" create " void_decisions (" /* decisions that the first grouping ignores */    \
        "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"                \
        "  number INTEGER NOT NULL, PRIMARY KEY (collection, number)) WITHOUT ROWID;"
#define ADD_FIRST_TAKEN_AT "ALTER TABLE groups ADD COLUMN first_taken_at TEXT NOT NULL DEFAULT '';"
#define ANNOTATIONS                                                                                \
    "annotations ("                                                                                \
    "  image INTEGER NOT NULL, model INTEGER NOT NULL, cell INTEGER NOT NULL,"                     \
    "  cluster INTEGER NOT NULL DEFAULT 0, box BLOB NOT NULL, time_ms INTEGER NOT NULL,"           \
    "  text TEXT NOT NULL, score REAL NOT NULL, vector BLOB NOT NULL,"                             \
    "  UNIQUE (image, model, cell),"                                                               \
    "  FOREIGN KEY (image, model) REFERENCES vectors (image, model) ON DELETE CASCADE);"

#define HIDDEN_IMAGES                                                                              \
    "hidden_images (collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"       \
    "  image INTEGER NOT NULL, PRIMARY KEY (collection, image)) WITHOUT ROWID;"

#define ADD_GROUP_THEME "ALTER TABLE groups ADD COLUMN theme TEXT;"
#define OF_GROUPING                                                                                \
    "FOREIGN KEY (collection, grouping) REFERENCES groupings (collection, id) ON DELETE CASCADE"

/* The texts of format 8 with the columns of format 9. `origin` is an enum ica_text_origin. */
#define TEXTS_OF_FORMAT_8(table)                                                                   \
    "SELECT t.collection, grouping, group_id, text, score, CASE"                                   \
    "  WHEN reason = 'These groups were brought along.' THEN 0"                                    \
    "  WHEN settings LIKE '%describer=%' AND settings NOT LIKE '%describer=auto%' THEN 2"          \
    "  ELSE 1 END AS origin, 0 AS decision, 0 AS n_members, x'' AS members"                        \
    " FROM " table " t JOIN groupings g ON g.collection = t.collection AND g.id = grouping"

#define ENQUEUE_MISSING                                                                            \
    " INSERT INTO embedding_queue (image, model, collection) SELECT images.id, model, collection"  \
    " FROM images JOIN embedding_passes AS pass USING (collection)"                                \
    " WHERE NOT is_gone AND problem IS NULL AND NOT EXISTS"                                        \
    "  (SELECT 1 FROM vectors WHERE vectors.image = images.id AND vectors.model = pass.model)"

#define MAY_BE_STRETCHED "format IN ('png', 'tiff', 'pnm', 'jp2')"

static const struct ica_upgrade upgrades[] = {
    {.version = 1,
     .sql = "CREATE TABLE collections ("
            "  id TEXT PRIMARY KEY NOT NULL,"
            "  name TEXT NOT NULL,"
            "  folder BLOB UNIQUE," /* NULL: its images were uploaded */
            "  created INTEGER NOT NULL,"
            "  next_image INTEGER NOT NULL DEFAULT 1,"
            "  next_group INTEGER NOT NULL DEFAULT 0,"
            "  revision INTEGER NOT NULL DEFAULT 1,"
            "  images_revision INTEGER NOT NULL DEFAULT 1,"
            "  groupings_revision INTEGER NOT NULL DEFAULT 1,"
            "  decisions_revision INTEGER NOT NULL DEFAULT 1);"

            "CREATE TABLE images ("
            "  id INTEGER PRIMARY KEY,"
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  number INTEGER NOT NULL,"
            "  path BLOB NOT NULL,"
            "  sha256 TEXT NOT NULL,"
            "  size INTEGER NOT NULL,"
            "  mtime_ns INTEGER NOT NULL,"
            "  problem TEXT,"
            "  is_gone INTEGER NOT NULL,"
            "  format TEXT,"
            "  width INTEGER NOT NULL,"
            "  height INTEGER NOT NULL,"
            "  orientation INTEGER NOT NULL,"
            "  taken_at TEXT NOT NULL,"
            "  date_kind INTEGER NOT NULL,"
            "  utc_offset TEXT NOT NULL,"
            "  camera TEXT NOT NULL,"
            "  lens TEXT NOT NULL,"
            "  latitude REAL," /* both NULL: no place is known */
            "  longitude REAL,"
            "  rating INTEGER NOT NULL,"
            "  notes TEXT," /* a title, then keywords, each ended by a line feed */
            "  sharpness REAL NOT NULL,"
            "  tags TEXT NOT NULL,"
            "  UNIQUE (collection, number));"
            "CREATE INDEX images_by_content ON images (sha256);"

            "CREATE TABLE models ("
            "  id INTEGER PRIMARY KEY,"
            "  name TEXT NOT NULL,"
            "  version TEXT NOT NULL,"
            "  weights_sha256 TEXT NOT NULL,"
            "  UNIQUE (name, version, weights_sha256));"
            "CREATE TABLE vectors ("
            "  image INTEGER PRIMARY KEY REFERENCES images (id) ON DELETE CASCADE,"
            "  model INTEGER NOT NULL REFERENCES models (id),"
            "  vector BLOB NOT NULL);"
            "CREATE TABLE looks (" /* class probabilities and colours */
            "  image INTEGER PRIMARY KEY REFERENCES images (id) ON DELETE CASCADE,"
            "  classes BLOB NOT NULL,"
            "  colours BLOB NOT NULL);"
            "CREATE TABLE miniatures ("
            "  image INTEGER PRIMARY KEY REFERENCES images (id) ON DELETE CASCADE,"
            "  width INTEGER NOT NULL,"
            "  height INTEGER NOT NULL,"
            "  colours BLOB NOT NULL,"
            "  samples BLOB NOT NULL);"
            "CREATE TABLE previews ("
            "  image INTEGER PRIMARY KEY REFERENCES images (id) ON DELETE CASCADE,"
            "  jpeg BLOB NOT NULL);"

            "CREATE TABLE groupings ("
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  id INTEGER NOT NULL,"
            "  name TEXT NOT NULL,"
            "  settings TEXT NOT NULL,"
            "  reason TEXT NOT NULL,"
            "  is_due INTEGER NOT NULL,"
            "  places BLOB NOT NULL," /* image, group, position */
            "  PRIMARY KEY (collection, id));"
            "CREATE TABLE group_texts ("
            "  collection TEXT NOT NULL,"
            "  grouping INTEGER NOT NULL,"
            "  group_id INTEGER NOT NULL,"
            "  text TEXT NOT NULL,"
            "  score REAL NOT NULL,"
            "  PRIMARY KEY (collection, grouping, group_id),"
            "  FOREIGN KEY (collection, grouping) REFERENCES groupings (collection, id) ON DELETE "
            "CASCADE);"

            "CREATE TABLE maps ("
            "  collection TEXT PRIMARY KEY NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  places BLOB NOT NULL);" /* image, then two 64-bit floats */

            "CREATE TABLE decisions ("
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  number INTEGER NOT NULL,"
            "  kind TEXT NOT NULL,"
            "  is_undone INTEGER NOT NULL," /* 2 = can no longer be redone */
            "  decided INTEGER NOT NULL,"
            "  group_id INTEGER NOT NULL,"
            "  last_image INTEGER NOT NULL,"
            "  group_size INTEGER NOT NULL,"
            "  witnesses BLOB NOT NULL,"
            "  images BLOB NOT NULL,"
            "  text TEXT NOT NULL,"
            "  PRIMARY KEY (collection, number));"

            "CREATE TABLE jobs ("
            "  id TEXT PRIMARY KEY NOT NULL,"
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  state TEXT NOT NULL,"
            "  forgets_missing INTEGER NOT NULL,"
            "  created_ms INTEGER NOT NULL,"
            "  changed_ms INTEGER NOT NULL,"
            "  owner TEXT NOT NULL DEFAULT '',"
            "  lease_ms INTEGER NOT NULL DEFAULT 0," /* when the owner's lease ends */
            "  stage TEXT NOT NULL DEFAULT '',"
            "  done INTEGER NOT NULL DEFAULT 0,"
            "  total INTEGER NOT NULL DEFAULT 0,"
            "  message TEXT NOT NULL DEFAULT '');"
            "CREATE INDEX jobs_by_state ON jobs (state, created_ms);"},

    /* Counting 100,000 images, or looking for their vectors, takes longer than all else that a page
     * of groups needs. */
    {.version = 2,
     .sql = "ALTER TABLE collections ADD COLUMN n_images INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE collections ADD COLUMN has_news INTEGER NOT NULL DEFAULT 0;"
            "UPDATE collections SET n_images ="
            "  (SELECT count(*) FROM images WHERE collection = collections.id AND NOT is_gone"
            "   AND problem IS NOT '');"
            "ALTER TABLE images ADD COLUMN seen_by INTEGER;" /* last model to embed it, or NULL */
            "ALTER TABLE images ADD COLUMN n_seen INTEGER;"  /* length of that model's output */
            "UPDATE images SET (seen_by, n_seen) = (SELECT model, (length(vector) + "
            "length(classes)) / 4"
            "  FROM vectors JOIN looks ON looks.image = vectors.image WHERE vectors.image = "
            "images.id);"},

    /* The id of the API key that owns the collection. */
    {.version = 3, .sql = "ALTER TABLE collections ADD COLUMN owner TEXT NOT NULL DEFAULT '';"},

    /* A bit mask of an image's colours, for filtering: those with a share of at least 0.25
     * (0x3e800000 as a 32-bit float). */
    {.version = 4,
     .sql =
         "ALTER TABLE images ADD COLUMN colours INTEGER NOT NULL DEFAULT 0;"
         "UPDATE images SET colours = ("
         "  WITH RECURSIVE colour (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM colour WHERE i < 10)"
         "  SELECT ifnull(sum((hex(substr(looks.colours, 4 * i + 4, 1)) ||"
         "    hex(substr(looks.colours, 4 * i + 3, 1)) >= '3E80') << i), 0)"
         "  FROM looks, colour WHERE image = images.id);"},

    /* The hash of the XMP sidecar uploaded with an image, and its naming convention. */
    {.version = 5,
     .sql = "ALTER TABLE images ADD COLUMN sidecar TEXT;"
            "ALTER TABLE images ADD COLUMN sidecar_naming INTEGER NOT NULL DEFAULT 0;"
            "CREATE INDEX images_by_sidecar ON images (sidecar) WHERE sidecar IS NOT NULL;"},

    /* Decisions of the kinds keep, label and fits, which older programs would take for damage. */
    {.version = 6, .sql = ""},

    /* Stamps that detect a replaced file or changed sidecars, and the API keys that a collection is
     * shared with. */
    {.version = 7,
     .sql = "ALTER TABLE images ADD COLUMN ctime_ns INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE images ADD COLUMN facts_stamp INTEGER NOT NULL DEFAULT 0;"
            /* Reread images that may have a date in UTC or of 1970, or a camera in Exif 3.0. */
            "UPDATE images SET facts_stamp = 1 WHERE sidecar IS NOT NULL"
            "  OR substr(taken_at, 1, 10) IN ('1969:12:31', '1970:01:01')"
            "  OR (camera = '' AND date_kind = 3 AND taken_at >= '2023');"
            "CREATE TABLE grants ("
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  key TEXT NOT NULL,"
            "  can_write INTEGER NOT NULL,"
            "  PRIMARY KEY (collection, key));"},

    /* Embeddings by image and model. An id is never reused, so it tells a cached row from its
     * replacement. The index answers which images have one without reading the vectors. */
    {.version = 8,
     .sql = "ALTER TABLE vectors RENAME TO old_vectors;"
            "ALTER TABLE looks RENAME TO old_looks;"
            "CREATE TABLE vectors ("
            "  id INTEGER PRIMARY KEY AUTOINCREMENT,"
            "  image INTEGER NOT NULL REFERENCES images (id) ON DELETE CASCADE,"
            "  model INTEGER NOT NULL REFERENCES models (id),"
            "  n_numbers INTEGER NOT NULL," /* embedding dimensions plus classes */
            "  vector BLOB NOT NULL,"
            "  UNIQUE (image, model));"
            "CREATE INDEX vectors_by_model ON vectors (model, image, n_numbers);"
            "INSERT INTO vectors SELECT image, image, model, ifnull(n_seen, 0), vector"
            "  FROM old_vectors JOIN images ON images.id = image;"
            "DROP TABLE old_vectors;"
            "CREATE TABLE looks ("
            "  image INTEGER NOT NULL,"
            "  model INTEGER NOT NULL,"
            "  classes BLOB NOT NULL,"
            "  colours BLOB NOT NULL,"
            "  UNIQUE (image, model),"
            "  FOREIGN KEY (image, model) REFERENCES vectors (image, model) ON DELETE CASCADE);"
            "INSERT INTO looks SELECT image, model, classes, colours"
            "  FROM old_looks JOIN vectors USING (image);"
            "DROP TABLE old_looks;"
            "CREATE TABLE collection_models ("
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  model INTEGER NOT NULL REFERENCES models (id),"
            "  revision INTEGER NOT NULL," /* grows with each image change, even unpublished */
            "  PRIMARY KEY (collection, model));"
            "INSERT INTO collection_models SELECT DISTINCT collection, model, 1"
            "  FROM vectors JOIN images ON images.id = image;"},

    /* Derived results. */
    {.version = 8,
     .sql = "CREATE TABLE derived_results ("
            "  id INTEGER PRIMARY KEY," /* the newest has the highest */
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  name TEXT NOT NULL,"
            "  inputs TEXT NOT NULL,"
            "  content BLOB NOT NULL,"
            "  UNIQUE (collection, name));"},

    /* Batches, by which processes share a job, and locks for what only one of them should do. */
    {.version = 8,
     .sql = "CREATE TABLE job_batches ("
            "  id INTEGER PRIMARY KEY AUTOINCREMENT,"
            "  job TEXT NOT NULL REFERENCES jobs (id) ON DELETE CASCADE,"
            "  model TEXT NOT NULL,"
            "  n_tasks INTEGER NOT NULL,"
            "  owner TEXT NOT NULL DEFAULT '',"
            "  lease_ms INTEGER NOT NULL DEFAULT 0,"
            "  is_done INTEGER NOT NULL DEFAULT 0,"
            "  n_embedded INTEGER NOT NULL DEFAULT 0,"
            "  n_failed INTEGER NOT NULL DEFAULT 0,"
            "  failure TEXT NOT NULL DEFAULT '',"
            "  tasks BLOB NOT NULL);"
            "CREATE INDEX job_batches_by_state ON job_batches (is_done, id);"
            "CREATE INDEX job_batches_by_job"
            "  ON job_batches (job, is_done, n_tasks, n_embedded, n_failed);"
            /* A new owner makes its own batches, so the old ones must not be written. */
            "CREATE TRIGGER drop_job_batches AFTER UPDATE OF state, owner ON jobs"
            "  WHEN new.state <> 'running' OR new.owner <> old.owner"
            "  BEGIN DELETE FROM job_batches WHERE job = old.id; END;"
            "CREATE TABLE locks ("
            "  name TEXT PRIMARY KEY NOT NULL,"
            "  owner TEXT NOT NULL,"
            "  lease_ms INTEGER NOT NULL);"},

    /* The event log. Triggers write it, so that each change has its event in its own transaction.
     * The newest row is never deleted, so ids are consecutive. */
    {.version = 8,
     .sql = "CREATE TABLE events ("
            "  id INTEGER PRIMARY KEY,"
            "  kind TEXT NOT NULL," /* changed, deleted or job */
            "  collection TEXT NOT NULL,"
            "  revision INTEGER,"
            "  job TEXT, state TEXT, stage TEXT, done INTEGER, total INTEGER, message TEXT,"
            "  created_ms INTEGER, changed_ms INTEGER);"
            "CREATE TRIGGER events_pruned AFTER INSERT ON events BEGIN"
            "  DELETE FROM events WHERE id <= new.id - 1000; END;" /* ICA_MAX_LOGGED_EVENTS */
            "CREATE TRIGGER collection_changed AFTER UPDATE OF revision ON collections"
            " WHEN new.revision != old.revision BEGIN"
            "  INSERT INTO events (kind, collection, revision)"
            "  VALUES ('changed', new.id, new.revision); END;"
            "CREATE TRIGGER collection_deleted BEFORE DELETE ON collections BEGIN"
            "  UPDATE jobs SET state = 'cancelled', changed_ms = strftime('%s', 'now') * 1000"
            "  WHERE collection = old.id AND state IN ('waiting', 'running');"
            "  INSERT INTO events (kind, collection, revision)"
            "  VALUES ('deleted', old.id, old.revision); END;"
            "CREATE TRIGGER job_changed AFTER UPDATE OF state, stage, done, total ON jobs"
            " WHEN (new.state, new.stage, new.done, new.total)"
            "  != (old.state, old.stage, old.done, old.total) BEGIN"
            "  INSERT INTO events (kind, collection, job, state, stage, done, total, message,"
            "   created_ms, changed_ms)"
            "  VALUES ('job', new.collection, new.id, new.state, new.stage, new.done, new.total,"
            "   new.message, new.created_ms, new.changed_ms); END;"},

    /* Effective assignments and groups. Filters scan an index that has all they need. */
    {.version = 8,
     .sql = ASSIGNMENT_TABLES(
         "CREATE TABLE") "CREATE INDEX decisions_by_state ON decisions (collection, is_undone, "
                         "number);"
                         "CREATE INDEX images_to_filter ON images (collection, number, is_gone, "
                         "problem, size,"
                         "  colours, taken_at, camera, latitude, longitude, tags, path);"},

    /* Groups are described again when they change: struct ica_group_text. */
    {.version = 9,
     .sql = "ALTER TABLE collections ADD COLUMN n_text_revisions INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE group_texts RENAME TO old_group_texts;"
            "CREATE TABLE group_texts ("
            "  collection TEXT NOT NULL, grouping INTEGER NOT NULL, group_id INTEGER NOT NULL,"
            "  text TEXT NOT NULL, score REAL NOT NULL, origin INTEGER NOT NULL,"
            "  decision INTEGER NOT NULL, n_members INTEGER NOT NULL, members BLOB NOT NULL,"
            "  PRIMARY KEY (collection, grouping, group_id, decision), " OF_GROUPING ");"
            "INSERT INTO group_texts " TEXTS_OF_FORMAT_8(
                "old_group_texts") "; DROP TABLE old_group_texts;"},

    /* The images that wait for a second model: embedding_queue.c. */
    {.version = 9,
     .sql = "CREATE TABLE embedding_passes ("
            "  collection TEXT NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  model INTEGER NOT NULL REFERENCES models (id),"
            "  not_before_ms INTEGER NOT NULL DEFAULT 0,"
            "  logged_ms INTEGER NOT NULL DEFAULT 0," /* time of the last logged event */
            "  PRIMARY KEY (collection, model));"
            "CREATE TABLE embedding_queue ("
            "  image INTEGER NOT NULL REFERENCES images (id) ON DELETE CASCADE,"
            "  model INTEGER NOT NULL,"
            "  collection TEXT NOT NULL,"
            "  priority INTEGER NOT NULL DEFAULT 0,"
            "  not_before_ms INTEGER NOT NULL DEFAULT 0," /* end of a lease, or time of a retry */
            "  attempts INTEGER NOT NULL DEFAULT 0,"      /* failed attempts */
            "  PRIMARY KEY (image, model)) WITHOUT ROWID;"
            "CREATE INDEX embedding_queue_in_order ON embedding_queue (model, priority, image);"
            "CREATE INDEX embedding_queue_by_pass ON embedding_queue (collection, model, attempts);"
            "CREATE TRIGGER pass_started AFTER INSERT ON embedding_passes BEGIN" ENQUEUE_MISSING
            "  AND pass.collection = new.collection AND pass.model = new.model; END;"
            "CREATE TRIGGER image_added AFTER INSERT ON images BEGIN" ENQUEUE_MISSING
            "  AND images.id = new.id; END;"
            "CREATE TRIGGER image_changed AFTER UPDATE ON images"
            " WHEN (new.sha256, new.path, new.ctime_ns, new.is_gone, new.problem)"
            "  IS NOT (old.sha256, old.path, old.ctime_ns, old.is_gone, old.problem) BEGIN"
            "  DELETE FROM embedding_queue WHERE image = new.id;" ENQUEUE_MISSING
            "  AND images.id = new.id; END;"
            "CREATE TRIGGER image_embedded AFTER INSERT ON vectors BEGIN"
            "  DELETE FROM embedding_queue WHERE image = new.image AND model = new.model; END;"
            "ALTER TABLE events ADD COLUMN failed INTEGER;"},

    /* Decisions hold for groupings of their own kind: by content or by event. This format also
     * brings the decisions cull and fine, which older programs would take for damage. */
    {.version = 10,
     .sql = "ALTER TABLE decisions ADD COLUMN is_by_event INTEGER NOT NULL DEFAULT 0;"},

    /* Groupings by events, which follow the images' dates and are listed by date. */
    {.version = 10,
     .sql = ADD_FIRST_TAKEN_AT
     "ALTER TABLE groupings ADD COLUMN captures_stamp INTEGER NOT NULL DEFAULT 0;"
     "CREATE INDEX groups_by_date ON groups"
     "  (collection, grouping, is_pinned DESC, first_taken_at = '', first_taken_at, id);"},

    /* A score for each fault, a byte each, or NULL until the next update; and the flags' bits. */
    {.version = 10,
     .sql = "ALTER TABLE images ADD COLUMN quality BLOB;"
            "ALTER TABLE images ADD COLUMN flags INTEGER NOT NULL DEFAULT 0;"
            "CREATE INDEX flagged_images ON images (collection, number, flags) WHERE flags > 0;"
            "CREATE INDEX unmeasured_images ON images (collection, number) WHERE quality IS NULL;"},

    /* Themes: the program's, the one in effect, and the one that a decision renames. */
    {.version = 11,
     .sql = "ALTER TABLE group_texts ADD COLUMN theme TEXT NOT NULL DEFAULT '';" ADD_GROUP_THEME
            "ALTER TABLE decisions ADD COLUMN theme TEXT;"},

    /* Traits, captions and people. ICA_OUTDATED_FACTS makes the next update read them. */
    {.version = 12,
     .sql = "ALTER TABLE images ADD COLUMN traits INTEGER NOT NULL DEFAULT 0;"
            "UPDATE images SET facts_stamp = -1;"},

    /* The own_ columns keep the date and place from before a user's correction: see
     * collection_writing.c. */
    {.version = 13,
     .sql = "ALTER TABLE images ADD COLUMN own_taken_at TEXT;"
            "ALTER TABLE images ADD COLUMN own_date_kind INTEGER;"
            "ALTER TABLE images ADD COLUMN own_utc_offset TEXT;"
            "ALTER TABLE images ADD COLUMN own_latitude REAL;"
            "ALTER TABLE images ADD COLUMN own_longitude REAL;"
            "ALTER TABLE images ADD COLUMN is_placed INTEGER NOT NULL DEFAULT 0;"},

    /* Groupings by category have their own decisions: see ica_grouping_scope(). */
    {.version = 13, .sql = "ALTER TABLE decisions RENAME COLUMN is_by_event TO scope;"},

    /* A sorted group's language-independent key, and whether a name is only broad. */
    {.version = 14,
     .sql = "ALTER TABLE group_texts ADD COLUMN label TEXT NOT NULL DEFAULT '';"
            "ALTER TABLE group_texts ADD COLUMN is_broad INTEGER NOT NULL DEFAULT 0;"},

    /* Analysers. ICA_OUTDATED_FACTS makes the next update read the regions of named faces. */
    {.version = 15,
     .sql = "ALTER TABLE embedding_passes ADD COLUMN is_shared INTEGER NOT NULL DEFAULT 0;"
            "CREATE TABLE " ANNOTATIONS
            "CREATE INDEX ungrouped_annotations ON annotations (model) WHERE cluster = 0;"
            "UPDATE images SET facts_stamp = -1 WHERE notes IS NOT NULL;"},

    {.version = 15, .sql = "CREATE TABLE " HIDDEN_IMAGES},

    /* Videos, and the text in images with its full-text index: see annotation_store.c. */
    {.version = 16,
     .sql = "ALTER TABLE images ADD COLUMN duration_ms INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE collections ADD COLUMN has_videos INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE embedding_passes ADD COLUMN is_selective INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE annotations ADD COLUMN words TEXT NOT NULL DEFAULT '';"
            "CREATE VIRTUAL TABLE word_index USING fts5 (words, content = '', tokenize = ascii);"
            "CREATE TRIGGER words_added AFTER INSERT ON annotations WHEN new.words <> '' BEGIN"
            "  INSERT INTO word_index (rowid, words) VALUES (new.image, new.words); END;"
            "CREATE TRIGGER words_deleted AFTER DELETE ON annotations WHEN old.words <> '' BEGIN"
            "  INSERT INTO word_index (word_index, rowid, words)"
            "  VALUES ('delete', old.image, old.words); END;"},

    /* The role `view`. Annotations may also be former faces: see vector_rows.h. */
    {.version = 17,
     .sql = "ALTER TABLE grants ADD COLUMN is_view_only INTEGER NOT NULL DEFAULT 0;"},

    /* What groupings by category learn from. The decisions split and differ are new too. */
    {.version = 18,
     .sql = "ALTER TABLE groupings ADD COLUMN drafts BLOB NOT NULL DEFAULT x'';"
            "ALTER TABLE groupings ADD COLUMN answers_stamp INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE decisions ADD COLUMN group_ids BLOB NOT NULL DEFAULT x'';"},

    {.version = 18,
     .sql = "CREATE TABLE job_attempts ("
            "  collection TEXT PRIMARY KEY NOT NULL REFERENCES collections (id) ON DELETE CASCADE,"
            "  n_deaths INTEGER NOT NULL DEFAULT 0,"
            "  n_vectors INTEGER NOT NULL DEFAULT 0,"
            "  given_up TEXT);"},

    /* ICA_OUTDATED_FACTS makes the next update look for samples to stretch. 256 is
       ICA_TRAIT_STRETCHED. */
    {.version = 19,
     .sql = "ALTER TABLE images ADD COLUMN inode INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE decisions ADD COLUMN tells_merges INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE jobs ADD COLUMN is_known_only INTEGER NOT NULL DEFAULT 0;"
            "CREATE TRIGGER image_redrawn AFTER UPDATE ON images"
            " WHEN (new.orientation, new.traits & 256) IS NOT (old.orientation, old.traits & 256) "
            "BEGIN"
            "  DELETE FROM embedding_queue WHERE image = new.id;" ENQUEUE_MISSING
            "  AND images.id = new.id; END;"
            "UPDATE images SET facts_stamp = -1 WHERE " MAY_BE_STRETCHED},

    {.version = 20,
     .sql = "ALTER TABLE collections ADD COLUMN chosen_grouping INTEGER NOT NULL DEFAULT 0;"},

    {.version = 21,
     .sql = "ALTER TABLE decisions ADD COLUMN contents BLOB NOT NULL DEFAULT x'';"
            "ALTER TABLE decisions ADD COLUMN heirs BLOB NOT NULL DEFAULT x'';"},

    {.version = 22,
     .sql = "ALTER TABLE decisions ADD COLUMN continues INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE decisions ADD COLUMN note TEXT;"},

    /* This step stays last, as it reads groupings and decisions in the newest format. */
    {.version = 15, .run = ica_assignments_build},
};

/* Before format 8 an image had one embedding, and nothing derived was stored. */
static const char vector_views[] =
    "CREATE TEMP VIEW vectors AS SELECT id, id AS image, seen_by AS model, n_seen AS n_numbers,"
    "  (SELECT vector FROM main.vectors WHERE image = images.id) AS vector"
    "  FROM main.images WHERE seen_by IS NOT NULL;"
    "CREATE TEMP VIEW looks AS SELECT id AS image, seen_by AS model, classes, old.colours"
    "  FROM main.images JOIN main.looks AS old ON old.image = id;"
    "CREATE TEMP VIEW collection_models AS SELECT DISTINCT collection, seen_by AS model,"
    "  1 AS revision FROM main.images WHERE seen_by IS NOT NULL;"
    "CREATE TEMP VIEW derived_results (collection, name, inputs, content)"
    "  AS SELECT '', '', '', '' WHERE 0;";

static bool can_run(const struct ica_database *database, const char *sql)
{
    return sqlite3_exec(database->handle, sql, NULL, NULL, NULL) == SQLITE_OK;
}

#define IMAGES_VIEW                                                                                \
    "CREATE TEMP VIEW IF NOT EXISTS images AS SELECT id, collection, number, path, sha256, size,"  \
    "  mtime_ns, problem, is_gone, format, width, height, orientation, taken_at, date_kind,"       \
    "  utc_offset, camera, lens, latitude, longitude, rating, notes, sharpness, tags, seen_by,"    \
    "  n_seen, colours, sidecar, sidecar_naming, 0 AS inode, "

#define UNCORRECTED                                                                                \
    ", NULL AS own_taken_at, NULL AS own_date_kind, NULL AS own_utc_offset,"                       \
    " NULL AS own_latitude, NULL AS own_longitude, 0 AS is_placed, 0 AS duration_ms"               \
    " FROM main.images;"
#define CORRECTED                                                                                  \
    ", own_taken_at, own_date_kind, own_utc_offset, own_latitude, own_longitude, is_placed, "

/* The same facts are outdated as after an upgrade. */
#define WITHOUT_TRAITS IMAGES_VIEW "-1 AS facts_stamp, 0 AS traits, "
#define WITH_TRAITS                                                                                \
    IMAGES_VIEW "iif(" MAY_BE_STRETCHED                                                            \
                ", -1, facts_stamp) AS facts_stamp, traits, ctime_ns, quality, flags"

#define IMAGES_OF_FORMAT_6  WITHOUT_TRAITS "0 AS ctime_ns, NULL AS quality, 0 AS flags" UNCORRECTED
#define IMAGES_OF_FORMAT_9  WITHOUT_TRAITS "ctime_ns, NULL AS quality, 0 AS flags" UNCORRECTED
#define IMAGES_OF_FORMAT_11 WITHOUT_TRAITS "ctime_ns, quality, flags" UNCORRECTED
#define IMAGES_OF_FORMAT_12 WITH_TRAITS UNCORRECTED
#define IMAGES_OF_FORMAT_15 WITH_TRAITS CORRECTED "0 AS duration_ms FROM main.images;"
#define IMAGES_OF_FORMAT_18 WITH_TRAITS CORRECTED "duration_ms FROM main.images;"

#define NO_DRAFTS ", x'' AS drafts, 0 AS answers_stamp FROM main.groupings;"
#define NO_CONTENTS                                                                                \
    ", x'' AS contents, x'' AS heirs, 0 AS continues, NULL AS note FROM main.decisions;"
#define NO_GROUP_IDS ", x'' AS group_ids, 0 AS tells_merges" NO_CONTENTS

#define TEXTS_VIEW "CREATE TEMP VIEW group_texts AS SELECT *, '' AS label, 0 AS is_broad"

/* Formats 5 and 6 have the same tables; views add what format 7 has. */
static enum ica_status adapt_to_format_7(const struct ica_database *database, struct ica_error *err)
{
    static const char views[] = "DROP VIEW temp.images;" IMAGES_OF_FORMAT_6
                                "CREATE TEMP VIEW grants (collection, key, can_write, is_view_only)"
                                "  AS SELECT '', '', 0, 0 WHERE 0;";
    if (can_run(database, "SELECT ctime_ns FROM main.images LIMIT 0")) {
        return ICA_OK;
    }
    return can_run(database, "SELECT sidecar_naming FROM main.images LIMIT 0")
               ? ica_database_run(database, views, err)
               : ica_database_refuse_write(database, err);
}

/* The assignments of format 8 are derived in memory. */
static enum ica_status adapt_to_format_8(const struct ica_database *database, struct ica_error *err)
{
    if (can_run(database, "SELECT 1 FROM main.assignments LIMIT 0")) {
        return ICA_OK;
    }
    enum ica_status status = adapt_to_format_7(database, err);
    status = status ? status : ica_database_run(database, vector_views, err);
    status = status ? status
                    : ica_database_run(database,
                                       ASSIGNMENT_TABLES("CREATE TEMP TABLE")
                                           ADD_FIRST_TAKEN_AT ADD_GROUP_THEME,
                                       err);
    return status ? status : ica_assignments_build(database, err);
}

static enum ica_status adapt_to_format_9(const struct ica_database *database, struct ica_error *err)
{
    static const char format_9_views[] =
        "CREATE TEMP VIEW collections AS SELECT *, 0 AS n_text_revisions, 0 AS has_videos,"
        "  0 AS chosen_grouping FROM main.collections;"
        "CREATE TEMP VIEW embedding_passes (collection, model, is_shared, is_selective)"
        "  AS SELECT '', 0, 0, 0 WHERE 0;"
        "CREATE TEMP VIEW embedding_queue (collection, model, attempts)"
        "  AS SELECT '', 0, 0 WHERE 0;"
        "DROP VIEW temp.group_texts;" TEXTS_VIEW ", '' AS theme"
        "  FROM (" TEXTS_OF_FORMAT_8("main.group_texts") ");";
    if (can_run(database, "SELECT 1 FROM main.embedding_passes LIMIT 0")) {
        return ICA_OK;
    }
    enum ica_status status = ica_database_run(database, format_9_views, err);
    return status ? status : adapt_to_format_8(database, err);
}

static enum ica_status adapt_to_format_10(const struct ica_database *database,
                                          struct ica_error *err)
{
    static const char format_10_views[] =
        "CREATE TEMP VIEW groupings AS SELECT *, 0 AS captures_stamp" NO_DRAFTS
        "CREATE TEMP VIEW decisions AS SELECT *, 0 AS scope, NULL AS theme" NO_GROUP_IDS
        "DROP VIEW temp.images;" IMAGES_OF_FORMAT_9;
    static const char groups_view[] =
        "CREATE TEMP VIEW groups AS SELECT *, (SELECT ifnull(min(nullif(taken_at, '')), '')"
        "  FROM main.assignments a JOIN main.images i ON i.collection = a.collection"
        "  AND number = image WHERE a.collection = g.collection AND a.grouping = g.grouping"
        "  AND group_id = g.id) AS first_taken_at, NULL AS theme FROM main.groups g;";
    enum ica_status status = ica_database_run(database, format_10_views, err);
    if (!status && can_run(database, "SELECT 1 FROM main.groups LIMIT 0")) {
        status = ica_database_run(database, groups_view, err);
    }
    return status ? status : adapt_to_format_9(database, err);
}

#define DECISIONS_VIEW(theme)                                                                      \
    "CREATE TEMP VIEW decisions AS SELECT collection, number, kind, is_undone, decided, group_id," \
    "  last_image, group_size, witnesses, images, text, is_by_event AS scope, " theme              \
    " AS theme" NO_GROUP_IDS

static enum ica_status adapt_to_format_11(const struct ica_database *database,
                                          struct ica_error *err)
{
    static const char texts_view[] =
        "DROP VIEW temp.group_texts;" TEXTS_VIEW ", '' AS theme FROM main.group_texts;";
    static const char format_11_views[] =
        "CREATE TEMP VIEW groups AS SELECT *, NULL AS theme FROM main.groups;" DECISIONS_VIEW(
            "NULL");
    enum ica_status status = ica_database_run(database, texts_view, err);
    if (status) {
        return status;
    }
    return can_run(database, "SELECT is_by_event FROM main.decisions LIMIT 0")
               ? ica_database_run(database, format_11_views, err)
               : adapt_to_format_10(database, err);
}

static enum ica_status adapt_to_format_14(const struct ica_database *database,
                                          struct ica_error *err)
{
    if (can_run(database, "SELECT is_broad FROM main.group_texts LIMIT 0")) {
        return ICA_OK;
    }
    enum ica_status status = ica_database_run(database, TEXTS_VIEW " FROM main.group_texts;", err);
    if (status || can_run(database, "SELECT is_placed FROM main.images LIMIT 0")) {
        return status;
    }
    bool has_traits = can_run(database, "SELECT traits FROM main.images LIMIT 0");
    status =
        ica_database_run(database, has_traits ? IMAGES_OF_FORMAT_12 : IMAGES_OF_FORMAT_11, err);
    if (status) {
        return status;
    }
    return can_run(database, "SELECT theme FROM main.decisions LIMIT 0")
               ? ica_database_run(database, DECISIONS_VIEW("theme"), err)
               : adapt_to_format_11(database, err);
}

static enum ica_status adapt_to_format_15(const struct ica_database *database,
                                          struct ica_error *err)
{
    static const char tables[] =
        "CREATE TEMP TABLE " ANNOTATIONS "CREATE TEMP TABLE " HIDDEN_IMAGES;
    static const char hidden[] =
        "INSERT OR IGNORE INTO hidden_images "
        "SELECT DISTINCT g.collection, image FROM groups g JOIN assignments a"
        "  ON (a.collection, a.grouping, a.group_id) = (g.collection, g.grouping, g.id) WHERE "
        "is_hidden;";
    if (can_run(database, "SELECT 1 FROM main.hidden_images LIMIT 0")) {
        return ICA_OK;
    }
    enum ica_status status = ica_database_run(database, tables, err);
    status = status ? status : adapt_to_format_14(database, err);
    if (!status && !can_run(database, "SELECT is_shared FROM embedding_passes LIMIT 0")) {
        status = ica_database_run(
            database,
            "CREATE TEMP VIEW embedding_passes AS"
            " SELECT *, 0 AS is_shared, 0 AS is_selective FROM main.embedding_passes",
            err);
    }
    return status ? status : ica_database_run(database, hidden, err);
}

/* The views for earlier formats have these columns already. */
#define ADD_ZERO(table, column)                                                                    \
    "CREATE TEMP VIEW IF NOT EXISTS " table " AS SELECT *, 0 AS " column " FROM main." table ";"

static enum ica_status adapt(const struct ica_database *database, struct ica_error *err)
{
    static const char views[] =
        IMAGES_OF_FORMAT_15 ADD_ZERO("collections", "has_videos, 0 AS chosen_grouping")
            ADD_ZERO("embedding_passes", "is_selective");
    static const char format_18_views[] =
        "CREATE TEMP VIEW IF NOT EXISTS groupings AS SELECT *" NO_DRAFTS
        "CREATE TEMP VIEW IF NOT EXISTS decisions AS SELECT *" NO_GROUP_IDS;
    static const char format_19_views[] = IMAGES_OF_FORMAT_18 ADD_ZERO(
        "jobs", "is_known_only") "CREATE TEMP VIEW IF NOT EXISTS decisions AS SELECT *, 0 AS "
                                 "tells_merges" NO_CONTENTS;
    static const char format_21_view[] =
        "CREATE TEMP VIEW IF NOT EXISTS decisions AS SELECT *" NO_CONTENTS;
    enum ica_status status =
        ica_database_run(database, "PRAGMA temp_store = MEMORY; PRAGMA foreign_keys = OFF", err);
    status = status ? status : adapt_to_format_15(database, err);
    if (!status && !can_run(database, "SELECT duration_ms FROM main.images LIMIT 0")) {
        status = ica_database_run(database, views, err);
    }
    if (!status && !can_run(database, "SELECT is_view_only FROM main.grants LIMIT 0")) {
        status = ica_database_run(database, ADD_ZERO("grants", "is_view_only"), err);
    }
    if (!status && !can_run(database, "SELECT group_ids FROM main.decisions LIMIT 0")) {
        status = ica_database_run(database, format_18_views, err);
    }
    if (!status && !can_run(database, "SELECT inode FROM main.images LIMIT 0")) {
        status = ica_database_run(database, format_19_views, err);
    }
    if (!status && !can_run(database, "SELECT chosen_grouping FROM main.collections LIMIT 0")) {
        status = ica_database_run(database, ADD_ZERO("collections", "chosen_grouping"), err);
    }
    if (!status && !can_run(database, "SELECT heirs FROM main.decisions LIMIT 0")) {
        status = ica_database_run(database, format_21_view, err);
    }
    return status
               ? status
               : ica_database_run(database, ADD_ZERO("decisions", "continues, NULL AS note"), err);
}

const struct ica_schema ica_collection_schema = {
    .what = "collection store",
    .option = "--collections",
    .application = 0x49434143, /* "ICAC" */
    .settings = settings,
    .upgrades = upgrades,
    .n_upgrades = ICA_ARRAY_LEN(upgrades),
    .version = 22,
    .adapt = adapt,
    .check_write = ica_job_lease_check,
};
