/* SPDX-License-Identifier: Apache-2.0 */
#include "application/describing/group_sheets.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/random.h"
#include "domain/stages.h"

#define MAX_PER_ROW     8
#define MAX_TRIES       8 /* members for one cell */
#define IMAGES_PER_ROW  5
#define N_RANDOM_IMAGES 48
#define MAX_SHEETS      40 /* of groups; a JPEG file is at most 65,500 pixels high */
#define SHEET_GAP       32
#define MAX_CELL        320

/* `*failure` says why the cell stays empty, if it does. */
static enum ica_status show_image(struct ica_contact_sheet *sheet, size_t row, size_t place,
                                  struct ica_pictures *pictures, size_t image,
                                  struct ica_error *failure, struct ica_error *err)
{
    const struct ica_picture_size size = {.max_side = sheet->cell};
    struct ica_pixels pixels = {0};
    *failure = (struct ica_error){0};
    enum ica_status status = ica_pictures_get(pictures, image, &size, &pixels, failure);
    status = status ? status : ica_sheet_put(sheet, row, place, &pixels, failure);
    ica_pixels_clear(&pixels);
    return ica_pictures_must_stop(status) ? ica_error_set(err, status, "%s", failure->text)
                                          : ICA_OK;
}

static bool is_copy_of_any(const struct ica_clustering *clustering, size_t image,
                           const size_t others[], size_t n)
{
    bool is_copy = false;
    for (size_t i = 0; i < n; i++) {
        int32_t set = clustering->memberships[others[i]].duplicate_set;
        is_copy |= set != ICA_NOISE && set == clustering->memberships[image].duplicate_set;
    }
    return is_copy;
}

enum ica_status ica_sheet_show_group(struct ica_contact_sheet *sheet, size_t row,
                                     struct ica_pictures *pictures,
                                     const struct ica_clustering *clustering, size_t c,
                                     struct ica_error *failure, struct ica_error *err)
{
    const struct ica_cluster *cluster = &clustering->clusters[c];
    size_t n_parts = ica_size_min(ica_size_min(sheet->per_row, MAX_PER_ROW), cluster->n_members);
    size_t shown[MAX_PER_ROW];
    size_t n_shown = 0;
    enum ica_status status = ICA_OK;
    for (size_t part = 0; part < n_parts && !status; part++) {
        size_t first = part * cluster->n_members / n_parts;
        size_t end = ica_size_min((part + 1) * cluster->n_members / n_parts, first + MAX_TRIES);
        for (size_t m = first; m < end && !status; m++) {
            if (is_copy_of_any(clustering, cluster->members[m], shown, n_shown)) {
                continue;
            }
            status = show_image(sheet, row, n_shown, pictures, cluster->members[m], failure, err);
            if (!failure->status) {
                shown[n_shown++] = cluster->members[m];
                break;
            }
        }
    }
    if (n_shown > 0) {
        *failure = (struct ica_error){0};
    }
    return status;
}

/* ---- All sheets on one picture ---- */

struct stack {
    const struct ica_result *result;
    struct ica_pictures *pictures;
    const struct ica_monitor *monitor;
    struct ica_pixels *out; /* has room for sheets of the full size */
    uint32_t used_height;
};

static enum ica_status check(const struct stack *stack, size_t n_done, struct ica_error *err)
{
    return ica_monitor_step(stack->monitor, ICA_STAGE_DESCRIBING, n_done,
                            stack->result->clustering.n_clusters)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
}

static void append(struct stack *stack, const struct ica_contact_sheet *sheet)
{
    uint32_t top = stack->used_height > 0 ? stack->used_height + SHEET_GAP : 0;
    ica_pixels_paste(stack->out, 0, top, &sheet->pixels);
    stack->used_height = top + sheet->pixels.height;
}

static enum ica_status add_groups(struct stack *stack, const size_t clusters[], size_t n,
                                  struct ica_error *err)
{
    struct ica_contact_sheet sheet;
    struct ica_error failure = {0};
    enum ica_status status = ica_sheet_init(&sheet, n, IMAGES_PER_ROW, MAX_CELL, err);
    for (size_t row = 0; row < n && !status; row++) {
        ica_sheet_label(&sheet, row, ica_result_group_number(stack->result, clusters[row]));
        status = check(stack, clusters[row], err);
        status =
            status ? status
                   : ica_sheet_show_group(&sheet, row, stack->pictures, &stack->result->clustering,
                                          clusters[row], &failure, err);
    }
    if (!status) {
        append(stack, &sheet);
    }
    ica_pixels_clear(&sheet.pixels);
    return status;
}

/* One image from each equal part of the list of all members, so that large groups get their share.
 * Each has its group's number, if it is in one. */
static enum ica_status add_random_images(struct stack *stack, struct ica_error *err)
{
    const struct ica_clustering *clustering = &stack->result->clustering;
    size_t n_images = 0;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        n_images += clustering->clusters[c].n_members;
    }
    size_t n = ica_size_min(N_RANDOM_IMAGES, n_images);
    struct ica_contact_sheet sheet;
    struct ica_error failure = {0};
    struct ica_random random = {1};
    enum ica_status status = ica_sheet_init(&sheet, n, 1, MAX_CELL, err);
    for (size_t row = 0, c = 0, n_before = 0; row < n && !status; row++) {
        size_t first = row * n_images / n;
        size_t at =
            first + (size_t)(ica_random_real(&random) * (double)((row + 1) * n_images / n - first));
        while (at >= n_before + clustering->clusters[c].n_members) {
            n_before += clustering->clusters[c++].n_members;
        }
        if (!clustering->clusters[c].unclustered) {
            ica_sheet_label(&sheet, row, ica_result_group_number(stack->result, c));
        }
        status = check(stack, clustering->n_clusters, err);
        status = status ? status
                        : show_image(&sheet, row, 0, stack->pictures,
                                     clustering->clusters[c].members[at - n_before], &failure, err);
    }
    if (!status) {
        append(stack, &sheet);
    }
    ica_pixels_clear(&sheet.pixels);
    return status;
}

enum ica_status ica_result_draw_sheets(const struct ica_result *result,
                                       struct ica_pictures *pictures,
                                       const struct ica_monitor *monitor, struct ica_pixels *out,
                                       struct ica_error *err)
{
    size_t groups[MAX_SHEETS * ICA_SHEET_ROWS];
    size_t n = 0;
    if (result->clustering.n_clusters == 0) {
        return ica_error_set(err, ICA_EINVALID, "The result has no images.");
    }
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        if (result->clustering.clusters[c].unclustered) {
            continue;
        }
        if (n == ICA_ARRAY_LEN(groups)) {
            return ica_error_set(err, ICA_ETOOLARGE,
                                 "Contact sheets hold up to %zu groups; an HTML gallery holds all.",
                                 n);
        }
        groups[n++] = c;
    }
    size_t n_sheets = (n + ICA_SHEET_ROWS - 1) / ICA_SHEET_ROWS + 1;
    enum ica_status status =
        ica_pixels_init(out, ICA_SHEET_SIDE, (uint32_t)n_sheets * (ICA_SHEET_SIDE + SHEET_GAP),
                        ICA_PIXELS_RGB, err);
    if (status) {
        return status;
    }
    memset(out->samples, 0, ica_pixels_row_bytes(out) * out->height);
    struct stack stack = {result, pictures, monitor, out, 0};
    for (size_t first = 0; first < n && !status; first += ICA_SHEET_ROWS) {
        status = add_groups(&stack, groups + first, ica_size_min(ICA_SHEET_ROWS, n - first), err);
    }
    status = status ? status : add_random_images(&stack, err);
    out->height = stack.used_height;
    return status;
}
