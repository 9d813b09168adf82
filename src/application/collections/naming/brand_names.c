/* SPDX-License-Identifier: Apache-2.0 */
/* Appends a brand to the generated name of a group. No rule can tell a shop from a person or a
 * street in every language, so nothing is copied from an image: its text can only choose an entry
 * of a fixed list. */
#include "application/collections/naming/brand_names.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "application/collections/naming/group_states.h"
#include "base/memory.h"
#include "domain/description/distinct_texts.h"

#define MIN_IMAGES 3
#define MIN_SHARE  0.7 /* applies to the group's images, and to all with the brand */

/* None is a common name of people or places, an everyday word, or about health or belief. */
static const char *const brands[] = {
    "Airbnb",        "Alcampo",   "Aldi",       "AliExpress", "Amazon",          "Asda",
    "Auchan",        "Carrefour", "Costco",     "Decathlon",  "Deliveroo",       "DHL",
    "Duolingo",      "easyJet",   "eBay",       "Edeka",      "El Corte Inglés", "Eroski",
    "Facebook",      "FedEx",     "Fnac",       "GitHub",     "Glovo",           "Gmail",
    "Home Depot",    "iFood",     "IKEA",       "Instagram",  "Intermarché",     "Kaufland",
    "KFC",           "Lidl",      "LinkedIn",   "Lufthansa",  "MediaMarkt",      "Mercado Libre",
    "Mercado Livre", "Mercadona", "Minecraft",  "Netflix",    "Nubank",          "Oxxo",
    "Pão de Açúcar", "PayPal",    "Pingo Doce", "Pinterest",  "Primark",         "Reddit",
    "Renfe",         "Repsol",    "Revolut",    "Rewe",       "Ryanair",         "Spotify",
    "Starbucks",     "Strava",    "Tesco",      "TikTok",     "Twitter",         "Waitrose",
    "Walmart",       "WhatsApp",  "Wikipedia",  "Worten",     "YouTube"};

/* One grouping. */
struct branding {
    struct ica_collection_queries *queries;
    int64_t grouping;
    struct ica_group_states states;
    struct ica_description *names; /* per group of `states` */
};

/* Where the name's brand begins, or NULL. */
static char *find_brand(char *name)
{
    char *comma = strrchr(name, ',');
    for (size_t b = 0; comma && comma[1] == ' ' && b < ICA_ARRAY_LEN(brands); b++) {
        if (strcmp(comma + 2, brands[b]) == 0) {
            return comma;
        }
    }
    return NULL;
}

/* The brand replaces a number that told equal names apart: "receipts (2)". */
static void append_brand(char name[ICA_MAX_DESCRIPTION], const char *brand)
{
    const char *bracket = strrchr(name, '(');
    bool is_numbered = bracket && bracket > name &&
                       strcmp(bracket + 1 + strspn(bracket + 1, "0123456789"), ")") == 0;
    size_t length = is_numbered ? (size_t)(bracket - 1 - name) : strlen(name);
    if (length > 0 && length + strlen(brand) + sizeof ", " <= ICA_MAX_DESCRIPTION &&
        !find_brand(name) && !strcasestr(name, brand)) {
        (void)snprintf(name + length, ICA_MAX_DESCRIPTION - length, ", %s", brand);
    }
}

static enum ica_status add_group(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    (void)image;
    return ica_number_list_add(context, assignment->group, err);
}

static enum ica_status try_brand(struct branding *self, const char *brand, struct ica_error *err)
{
    struct ica_number_list images = {0};
    struct ica_number_list groups = {0}; /* one per image that is not hidden */
    enum ica_status status = ica_lookup_phrase(self->queries, brand, &images, NULL, err);
    if (!status && images.n >= MIN_IMAGES) {
        const struct ica_image_query query = {
            .grouping = self->grouping,
            .filter = {.numbers = images.items, .n_numbers = images.n, .is_visible = true},
            .limit = images.n};
        status = self->queries->ops->images(self->queries, &query, add_group, &groups, err);
    }
    for (size_t g = 0; g < self->states.n && groups.n > 0; g++) {
        const struct ica_group_state *group = &self->states.groups[g];
        size_t n = 0;
        for (size_t i = 0; i < groups.n; i++) {
            n += groups.items[i] == group->id;
        }
        if (n >= MIN_IMAGES && (double)n >= MIN_SHARE * (double)group->members.n_members &&
            (double)n >= MIN_SHARE * (double)groups.n) {
            append_brand(self->names[g].text, brand);
        }
    }
    free(groups.items);
    free(images.items);
    return status;
}

/* Fill `names`. The titles of events are about dates and places, and stay as they are. */
static enum ica_status choose_names(struct branding *self, bool removes, struct ica_error *err)
{
    self->names = ica_array_new(self->states.n, sizeof *self->names);
    if (!self->names) {
        return ica_error_nomem(err, "the names");
    }
    for (size_t g = 0; g < self->states.n; g++) {
        self->names[g] = self->states.groups[g].description;
        char *brand = removes ? find_brand(self->names[g].text) : NULL;
        if (brand) {
            *brand = '\0';
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t b = 0; b < ICA_ARRAY_LEN(brands) && !removes && !status; b++) {
        status = try_brand(self, brands[b], err);
    }
    return status ? status : ica_texts_number(self->names, self->states.n, err);
}

static enum ica_status store_name(struct ica_collections *collections, const char *id,
                                  const struct branding *self, size_t g, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    const struct ica_group_state *group = &self->states.groups[g];
    struct ica_group_text text = {.group = group->id,
                                  .text = self->names[g].text,
                                  .score = group->description.score,
                                  .is_broad = group->description.is_broad,
                                  .origin = group->origin,
                                  .decision = group->decision,
                                  .members = group->is_unedited ? (struct ica_member_sample){0}
                                                                : group->members};
    memcpy(text.label, group->description.label, sizeof text.label);
    const struct ica_grouping grouping = {.id = self->grouping, .texts = &text, .n_texts = 1};
    return store->ops->change(
        store, id, 0, &(struct ica_collection_change){.grouping_texts = &grouping}, NULL, err);
}

static enum ica_status update_grouping(struct ica_collections *collections, const char *id,
                                       int64_t grouping, bool removes, struct ica_error *err)
{
    struct branding self = {.grouping = grouping};
    enum ica_status status = ica_collections_query(collections, id, &self.queries, err);
    status = status ? status
                    : ica_group_states_load(&self.states, self.queries, grouping,
                                            &(struct ica_group_counts){0}, err);
    if (!status && !ica_grouping_is_by_event(ica_buffer_text(&self.states.settings))) {
        status = choose_names(&self, removes, err);
    }
    ica_collection_queries_close(self.queries);
    for (size_t g = 0; self.names && g < self.states.n && !status; g++) {
        const struct ica_group_state *group = &self.states.groups[g];
        if (group->origin != ICA_TEXT_FIXED && !group->is_outdated &&
            strcmp(self.names[g].text, group->description.text) != 0) {
            status = store_name(collections, id, &self, g, err);
        }
    }
    free(self.names);
    ica_group_states_clear(&self.states);
    return status;
}

static enum ica_status update(struct ica_collections *collections, const char *id, bool removes,
                              struct ica_error *err)
{
    struct ica_number_list groupings = {0};
    struct ica_collection_queries *queries = NULL;
    enum ica_analysis_state state = ICA_ANALYSIS_OFF;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status =
        status ? status : queries->ops->analysis_state(queries, ICA_TEXT_ANALYSER, &state, err);
    status = status || !state ? status : ica_lookup_grouping_ids(queries, &groupings, err);
    ica_collection_queries_close(queries);
    for (size_t i = 0; i < groupings.n && !status; i++) {
        status = update_grouping(collections, id, groupings.items[i], removes, err);
    }
    free(groupings.items);
    return status;
}

enum ica_status ica_brand_names_add(struct ica_collections *collections, const char *id,
                                    const struct ica_monitor *monitor, struct ica_error *err)
{
    (void)monitor;
    return update(collections, id, false, err);
}

enum ica_status ica_brand_names_remove(struct ica_collections *collections, const char *id,
                                       struct ica_error *err)
{
    return update(collections, id, true, err);
}
