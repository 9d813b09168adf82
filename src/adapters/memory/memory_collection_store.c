/* SPDX-License-Identifier: Apache-2.0 */
/* A collection has a shelf for each kind of thing. */
#include "adapters/memory/memory_collection_store.h"

#include <pthread.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/memory/shelf.h"
#include "base/memory.h"

/* ---- The store --------------------------------------------------------------------------------
 */

enum shelf_kind { IMAGES, FEATURES, PREVIEWS, GROUPINGS, MAPS, DECISIONS, N_SHELVES };

struct kept {
    struct ica_collection head;
    struct ica_shelf shelves[N_SHELVES];
    struct kept *next;
};

struct memory_store {
    struct ica_collection_store base;
    pthread_mutex_t mutex;
    struct kept *first; /* the oldest */
};

/* What was seen in an image. */
struct seen {
    struct ica_model model;
    struct ica_image_features features;
};

static struct memory_store *lock(struct ica_collection_store *self)
{
    struct memory_store *store = (struct memory_store *)self;
    (void)pthread_mutex_lock(&store->mutex);
    return store;
}

static enum ica_status unlock(struct memory_store *store, enum ica_status status)
{
    (void)pthread_mutex_unlock(&store->mutex);
    return status;
}

static struct kept **find_collection(struct memory_store *store, const char *id)
{
    struct kept **at = &store->first;
    while (*at && strcmp((*at)->head.id, id) != 0) {
        at = &(*at)->next;
    }
    return at;
}

static enum ica_status missing(const char *id, struct ica_error *err)
{
    return ica_error_set(err, ICA_ENOTFOUND, "There is no collection %.16s.", id);
}

static void kept_free(struct kept *kept)
{
    for (size_t s = 0; s < N_SHELVES; s++) {
        for (size_t i = 0; i < kept->shelves[s].n; i++) {
            ica_shelf_item_clear(&kept->shelves[s].items[i]);
        }
        free(kept->shelves[s].items);
    }
    free(kept);
}

static enum ica_status list(struct ica_collection_store *self, const char *id,
                            ica_visit_collection *visit, void *context, struct ica_error *err)
{
    struct memory_store *store = lock(self);
    enum ica_status status = ICA_OK;
    for (const struct kept *kept = store->first; kept && !status; kept = kept->next) {
        if (!id || strcmp(kept->head.id, id) == 0) {
            status = visit(context, &kept->head, err);
        }
    }
    return unlock(store, status);
}

static enum ica_status remove_collection(struct ica_collection_store *self, const char *id,
                                         struct ica_error *err)
{
    struct memory_store *store = lock(self);
    struct kept **at = find_collection(store, id);
    struct kept *kept = *at;
    if (!kept) {
        return unlock(store, missing(id, err));
    }
    *at = kept->next;
    kept_free(kept);
    return unlock(store, ICA_OK);
}

/* ---- Reading ----------------------------------------------------------------------------------
 */

/* What the model has seen in an image, as it sees it now; or any model for NULL. */
static const struct seen *find_seen(const struct kept *kept, int64_t image,
                                    const struct ica_model *model)
{
    const struct seen *seen = ica_shelf_find(&kept->shelves[FEATURES], image);
    bool fits = seen && (!model || (ica_model_is_same(&seen->model, model) &&
                                    seen->features.n_numbers == model->dim + model->n_classes));
    return fits ? seen : NULL;
}

/* Each kind has its visitor. */
struct visit {
    const struct kept *kept;
    const struct ica_model *model;
    union {
        ica_visit_image *image;
        ica_visit_features *features;
        ica_visit_vector *vector;
        ica_visit_grouping *grouping;
        ica_visit_decision *decision;
    };
    void *context;
};

typedef enum ica_status visit_item(const struct visit *visit, const struct ica_shelf_item *item,
                                   struct ica_error *err);

static enum ica_status visit_shelf(struct ica_collection_store *self, const char *id,
                                   enum shelf_kind kind, struct visit *visit, visit_item *each,
                                   struct ica_error *err)
{
    struct memory_store *store = lock(self);
    enum ica_status status = ICA_OK;
    visit->kept = *find_collection(store, id);
    for (size_t i = 0; visit->kept && i < visit->kept->shelves[kind].n && !status; i++) {
        status = each(visit, &visit->kept->shelves[kind].items[i], err);
    }
    return unlock(store, status);
}

static enum ica_status visit_image(const struct visit *visit, const struct ica_shelf_item *item,
                                   struct ica_error *err)
{
    struct ica_collection_image image = *(const struct ica_collection_image *)item->value;
    image.is_seen = find_seen(visit->kept, item->number, visit->model) != NULL;
    return visit->image(visit->context, &image, err);
}

static enum ica_status images(struct ica_collection_store *self, const char *id,
                              const struct ica_model *model, ica_visit_image *visit, void *context,
                              struct ica_error *err)
{
    struct visit each = {.model = model, .image = visit, .context = context};
    return visit_shelf(self, id, IMAGES, &each, visit_image, err);
}

static enum ica_status visit_features(const struct visit *visit, const struct ica_shelf_item *item,
                                      struct ica_error *err)
{
    const struct seen *seen = find_seen(visit->kept, item->number, visit->model);
    return seen ? visit->features(visit->context, item->number, &seen->features, err) : ICA_OK;
}

static enum ica_status features(struct ica_collection_store *self, const char *id,
                                const struct ica_model *model, const int64_t which[], size_t n,
                                ica_visit_features *visit, void *context, struct ica_error *err)
{
    struct visit each = {.model = model, .features = visit, .context = context};
    if (!which) {
        return visit_shelf(self, id, FEATURES, &each, visit_features, err);
    }
    struct memory_store *store = lock(self);
    enum ica_status status = ICA_OK;
    each.kept = *find_collection(store, id);
    for (size_t i = 0; i < n && each.kept && !status; i++) {
        status = visit_features(&each, &(struct ica_shelf_item){.number = which[i]}, err);
    }
    return unlock(store, status);
}

static enum ica_status visit_vector(const struct visit *visit, const struct ica_shelf_item *item,
                                    struct ica_error *err)
{
    const struct seen *seen = find_seen(visit->kept, item->number, visit->model);
    return seen ? visit->vector(visit->context, item->number, seen->features.numbers, err) : ICA_OK;
}

static enum ica_status vectors(struct ica_collection_store *self, const char *id,
                               const struct ica_model *model, ica_visit_vector *visit,
                               void *context, struct ica_error *err)
{
    struct visit each = {.model = model, .vector = visit, .context = context};
    return visit_shelf(self, id, FEATURES, &each, visit_vector, err);
}

static enum ica_status preview(struct ica_collection_store *self, const char *id, int64_t image,
                               struct ica_buffer *out, struct ica_error *err)
{
    struct memory_store *store = lock(self);
    const struct kept *kept = *find_collection(store, id);
    const struct ica_buffer *jpeg = kept ? ica_shelf_find(&kept->shelves[PREVIEWS], image) : NULL;
    return unlock(store, jpeg ? ica_buffer_append(out, jpeg->data, jpeg->size, err) : ICA_OK);
}

static enum ica_status visit_grouping(const struct visit *visit, const struct ica_shelf_item *item,
                                      struct ica_error *err)
{
    return visit->grouping(visit->context, item->value, err);
}

static enum ica_status groupings(struct ica_collection_store *self, const char *id,
                                 ica_visit_grouping *visit, void *context, struct ica_error *err)
{
    struct visit each = {.grouping = visit, .context = context};
    return visit_shelf(self, id, GROUPINGS, &each, visit_grouping, err);
}

struct map {
    const struct ica_map_place *places;
    size_t n;
};

static enum ica_status map(struct ica_collection_store *self, const char *id,
                           ica_visit_map_place *visit, void *context, struct ica_error *err)
{
    struct memory_store *store = lock(self);
    const struct kept *kept = *find_collection(store, id);
    const struct map *places = kept ? ica_shelf_find(&kept->shelves[MAPS], 0) : NULL;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; places && i < places->n && !status; i++) {
        status = visit(context, &places->places[i], err);
    }
    return unlock(store, status);
}

static enum ica_status visit_decision(const struct visit *visit, const struct ica_shelf_item *item,
                                      struct ica_error *err)
{
    return visit->decision(visit->context, item->value, err);
}

static enum ica_status decisions(struct ica_collection_store *self, const char *id,
                                 ica_visit_decision *visit, void *context, struct ica_error *err)
{
    struct visit each = {.decision = visit, .context = context};
    return visit_shelf(self, id, DECISIONS, &each, visit_decision, err);
}

static enum ica_status uses(struct ica_collection_store *self, const char *sha256, bool *used,
                            struct ica_error *err)
{
    struct memory_store *store = lock(self);
    (void)err;
    *used = false;
    for (const struct kept *kept = store->first; kept && !*used; kept = kept->next) {
        const struct ica_shelf *shelf = &kept->shelves[IMAGES];
        for (size_t i = 0; i < shelf->n && !*kept->head.folder; i++) {
            const struct ica_collection_image *image = shelf->items[i].value;
            *used |=
                strcmp(image->sha256, sha256) == 0 || strcmp(image->sidecar.sha256, sha256) == 0;
        }
    }
    return unlock(store, ICA_OK);
}

/* What it takes on a disk. */
static enum ica_status size(struct ica_collection_store *self, uint64_t *bytes,
                            struct ica_error *err)
{
    (void)self;
    (void)err;
    *bytes = 0;
    return ICA_OK;
}

/* ---- Copies of what is put --------------------------------------------------------------------
 */

static void copy_image(struct ica_shelf_item *item, const struct ica_collection_image *image)
{
    struct ica_collection_image *kept = ica_shelf_item_copy(item, image, sizeof *image);
    if (kept) {
        kept->path = ica_shelf_item_text(item, image->path);
        kept->problem = ica_shelf_item_text(item, image->problem);
        kept->notes = ica_shelf_item_text(item, image->notes);
        kept->tags = ica_shelf_item_text(item, image->tags ? image->tags : "");
    }
    item->value = kept;
}

static void copy_seen(struct ica_shelf_item *item, const struct ica_model *model,
                      const struct ica_image_features *features)
{
    const struct seen seen = {.model = *model, .features = *features};
    struct seen *kept = ica_shelf_item_copy(item, &seen, sizeof seen);
    if (kept) {
        struct ica_miniature *miniature = &kept->features.miniature;
        kept->features.notes = NULL;
        kept->features.numbers = ica_shelf_item_copy(
            item, features->numbers, features->n_numbers * sizeof *features->numbers);
        miniature->samples = ica_shelf_item_copy(
            item, miniature->samples, miniature->samples ? ica_miniature_size(miniature) : 0);
    }
    item->value = kept;
}

static void copy_preview(struct ica_shelf_item *item, const struct ica_buffer *preview)
{
    struct ica_buffer *kept = ica_shelf_item_copy(item, preview, sizeof *preview);
    if (kept) {
        kept->data = ica_shelf_item_copy(item, preview->data, preview->size);
    }
    item->value = kept;
}

static void copy_grouping(struct ica_shelf_item *item, const struct ica_grouping *grouping)
{
    struct ica_grouping *kept = ica_shelf_item_copy(item, grouping, sizeof *grouping);
    if (!kept) {
        return;
    }
    struct ica_group_text *texts =
        ica_shelf_item_copy(item, grouping->texts, grouping->n_texts * sizeof *grouping->texts);
    for (size_t i = 0; i < grouping->n_texts && texts; i++) {
        texts[i].text = ica_shelf_item_text(item, texts[i].text);
    }
    kept->name = ica_shelf_item_text(item, grouping->name);
    kept->settings = ica_shelf_item_text(item, grouping->settings);
    kept->reason = ica_shelf_item_text(item, grouping->reason);
    kept->places =
        ica_shelf_item_copy(item, grouping->places, grouping->n_places * sizeof *grouping->places);
    kept->texts = texts;
    item->value = kept;
}

static void copy_decision(struct ica_shelf_item *item, const struct ica_decision *decision)
{
    struct ica_decision *kept = ica_shelf_item_copy(item, decision, sizeof *decision);
    if (kept) {
        kept->witnesses = ica_shelf_item_copy(item, decision->witnesses,
                                              decision->n_witnesses * sizeof *decision->witnesses);
        kept->images = ica_shelf_item_copy(item, decision->images,
                                           decision->n_images * sizeof *decision->images);
        kept->text = ica_shelf_item_text(item, decision->text);
    }
    item->value = kept;
}

static void copy_map(struct ica_shelf_item *item, const struct ica_collection_change *change)
{
    const struct map map = {.n = change->n_map};
    struct map *kept = ica_shelf_item_copy(item, &map, sizeof map);
    if (kept) {
        kept->places = ica_shelf_item_copy(item, change->map, change->n_map * sizeof *change->map);
    }
    item->value = kept;
}

/* ---- Changing ---------------------------------------------------------------------------------
 */

/* Items on their way into the shelves. */
struct staged {
    struct ica_shelf_item *items;
    enum shelf_kind *kinds;
    size_t n;
};

static struct ica_shelf_item *stage(struct staged *staged, enum shelf_kind kind, int64_t number)
{
    staged->kinds[staged->n] = kind;
    staged->items[staged->n] = (struct ica_shelf_item){.number = number};
    return &staged->items[staged->n++];
}

static void stage_entry(struct staged *staged, const struct ica_model *model,
                        const struct ica_image_entry *entry)
{
    int64_t number = entry->image.number;
    copy_image(stage(staged, IMAGES, number), &entry->image);
    if (entry->features) {
        copy_seen(stage(staged, FEATURES, number), model, entry->features);
    } else if (!entry->image.is_seen) {
        (void)stage(staged, FEATURES, number);
    }
    if (entry->preview) {
        copy_preview(stage(staged, PREVIEWS, number), entry->preview);
    }
}

static void stage_change(struct staged *staged, const struct ica_collection_change *change)
{
    for (size_t i = 0; i < change->n_images; i++) {
        stage_entry(staged, change->model, &change->images[i]);
    }
    for (size_t i = 0; i < change->n_gone; i++) {
        (void)stage(staged, IMAGES, change->gone[i]);
        (void)stage(staged, FEATURES, change->gone[i]);
        (void)stage(staged, PREVIEWS, change->gone[i]);
    }
    if (change->removed_grouping) {
        (void)stage(staged, GROUPINGS, change->removed_grouping);
    }
    if (change->grouping) {
        copy_grouping(stage(staged, GROUPINGS, change->grouping->id), change->grouping);
    }
    if (change->map) {
        copy_map(stage(staged, MAPS, 0), change);
    }
    for (size_t i = 0; i < change->n_decisions; i++) {
        copy_decision(stage(staged, DECISIONS, change->decisions[i].number), &change->decisions[i]);
    }
}

/* Copy all that is put, and make room for it. */
static enum ica_status prepare(struct staged *staged, struct kept *kept,
                               const struct ica_collection_change *change, struct ica_error *err)
{
    size_t n = 3 * (change->n_images + change->n_gone) + change->n_decisions + 3;
    staged->items = ica_array_new(n, sizeof *staged->items);
    staged->kinds = ica_array_new(n, sizeof *staged->kinds);
    bool good = staged->items && staged->kinds;
    if (good) {
        stage_change(staged, change);
    }
    for (size_t i = 0; i < staged->n; i++) {
        good &= !staged->items[i].has_failed;
    }
    for (size_t s = 0; s < N_SHELVES && good; s++) {
        struct ica_shelf *shelf = &kept->shelves[s];
        good = ica_array_reserve((void **)&shelf->items, &shelf->capacity, shelf->n + n, SIZE_MAX,
                                 sizeof *shelf->items);
    }
    for (size_t i = 0; i < staged->n && !good; i++) {
        ica_shelf_item_clear(&staged->items[i]);
    }
    return good ? ICA_OK : ica_error_nomem(err, "a collection");
}

static void put_head(struct kept *kept, const struct ica_collection_change *change)
{
    struct ica_collection *head = &kept->head;
    bool has_images = change->n_images > 0 || change->n_gone > 0;
    head->revision += !change->is_quiet;
    if (change->ends_quiet || (has_images && !change->is_quiet)) {
        head->images_revision = head->revision;
        head->has_news = false;
    }
    head->has_news |= change->is_quiet && has_images;
    if (change->grant && change->grant->role == ICA_ROLE_OWNER) {
        memcpy(head->owner, change->grant->key, sizeof head->owner);
    }
    if (change->grouping || change->removed_grouping) {
        head->groupings_revision = head->revision;
    }
    if (change->n_decisions) {
        head->decisions_revision = head->revision;
    }
    if (change->folder) {
        (void)snprintf(head->folder, sizeof head->folder, "%s", change->folder);
    }
    if (change->name) {
        (void)snprintf(head->name, sizeof head->name, "%s", change->name);
    }
    head->next_image =
        change->next_image > head->next_image ? change->next_image : head->next_image;
    head->next_group =
        change->next_group > head->next_group ? change->next_group : head->next_group;
    head->n_images = 0;
    for (size_t i = 0; i < kept->shelves[IMAGES].n; i++) {
        const struct ica_collection_image *image = kept->shelves[IMAGES].items[i].value;
        head->n_images += !image->is_gone;
    }
}

static enum ica_status check(const struct kept *kept, int64_t revision,
                             const struct ica_collection_change *change, struct ica_error *err)
{
    bool fits = revision == 0 || revision == kept->head.revision;
    for (size_t i = 0; i < change->n_images; i++) {
        fits &= !change->images[i].is_new ||
                !ica_shelf_find(&kept->shelves[IMAGES], change->images[i].image.number);
    }
    return fits ? ICA_OK
                : ica_error_set(err, ICA_ECONFLICT,
                                "Somebody else has changed the collection meanwhile.");
}

static enum ica_status apply(struct kept *kept, int64_t revision,
                             const struct ica_collection_change *change, struct ica_error *err)
{
    struct staged staged = {0};
    struct ica_grants grants = kept->head.grants;
    enum ica_status status = check(kept, revision, change, err);
    if (!status && change->grant) {
        status = ica_grants_put(&grants, change->grant, err);
    }
    if (!status) {
        status = prepare(&staged, kept, change, err);
    }
    const struct ica_shelf *decided = &kept->shelves[DECISIONS];
    for (size_t i = 0; i < decided->n && change->closes_undone && !status; i++) {
        struct ica_decision *decision = decided->items[i].value;
        decision->is_past |= decision->is_undone;
    }
    for (size_t i = 0; i < staged.n && !status; i++) {
        ica_shelf_put(&kept->shelves[staged.kinds[i]], &staged.items[i]);
    }
    if (!status) {
        kept->head.grants = grants;
        put_head(kept, change);
    }
    free(staged.items);
    free(staged.kinds);
    return status;
}

static enum ica_status change(struct ica_collection_store *self, const char *id, int64_t revision,
                              const struct ica_collection_change *wanted, int64_t *now,
                              struct ica_error *err)
{
    struct memory_store *store = lock(self);
    struct kept *kept = *find_collection(store, id);
    for (struct kept *other = store->first; other && wanted->folder; other = other->next) {
        if (other != kept && strcmp(other->head.folder, wanted->folder) == 0) {
            return unlock(store, ica_error_set(err, ICA_EINVALID, "There is such a collection."));
        }
    }
    enum ica_status status = kept ? apply(kept, revision, wanted, err) : missing(id, err);
    if (now && kept) {
        *now = kept->head.revision;
    }
    return unlock(store, status);
}

static enum ica_status create(struct ica_collection_store *self,
                              const struct ica_collection *collection,
                              const struct ica_grouping *grouping, struct ica_error *err)
{
    struct memory_store *store = lock(self);
    struct kept **at = &store->first;
    for (; *at; at = &(*at)->next) {
        if (strcmp((*at)->head.id, collection->id) == 0 ||
            (*collection->folder && strcmp((*at)->head.folder, collection->folder) == 0)) {
            return unlock(store, ica_error_set(err, ICA_EINVALID, "There is such a collection."));
        }
    }
    struct kept *kept = calloc(1, sizeof *kept);
    if (!kept) {
        return unlock(store, ica_error_nomem(err, "a collection"));
    }
    kept->head = *collection;
    kept->head.next_image = 1;
    kept->head.revision = 0;
    kept->head.images_revision = 1;
    kept->head.decisions_revision = 1;
    const struct ica_collection_change first = {.grouping = grouping};
    enum ica_status status = apply(kept, 0, &first, err);
    if (status) {
        kept_free(kept);
    } else {
        *at = kept;
    }
    return unlock(store, status);
}

/* ---- Opening ----------------------------------------------------------------------------------
 */

static void destroy(struct ica_collection_store *self)
{
    struct memory_store *store = (struct memory_store *)self;
    while (store->first) {
        struct kept *next = store->first->next;
        kept_free(store->first);
        store->first = next;
    }
    (void)pthread_mutex_destroy(&store->mutex);
    free(store);
}

static const struct ica_collection_store_ops ops = {
    .list = list,
    .create = create,
    .remove = remove_collection,
    .images = images,
    .features = features,
    .vectors = vectors,
    .preview = preview,
    .groupings = groupings,
    .map = map,
    .decisions = decisions,
    .change = change,
    .uses = uses,
    .size = size,
    .destroy = destroy,
};

enum ica_status ica_memory_collection_store_open(struct ica_collection_store **out,
                                                 struct ica_error *err)
{
    struct memory_store *store = calloc(1, sizeof *store);
    *out = store ? &store->base : NULL;
    if (!store) {
        return ica_error_nomem(err, "the store of collections");
    }
    store->base = (struct ica_collection_store){.ops = &ops, .path = "memory"};
    (void)pthread_mutex_init(&store->mutex, NULL);
    return ICA_OK;
}
