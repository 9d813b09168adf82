/* SPDX-License-Identifier: Apache-2.0 */
/* A weak model answers as readily as a good one, and only the user could tell. So the middle row of
 * each sheet is a control: it shows a number instead of images. A model that does not give that
 * number for that row cannot be trusted with the other rows. Groups that get no believable name are
 * asked about once more, on small sheets. */
#include "application/describing/sheet_describer.h"

#include <stdlib.h>
#include <string.h>

#include "application/describing/group_sheets.h"
#include "base/buffer.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/caption/caption_text.h"
#include "domain/stages.h"

#define GROUPS_PER_SHEET       (ICA_SHEET_ROWS - 1)
#define GROUPS_PER_SMALL_SHEET 3
#define SMALL_CELL             160 /* a small sheet also fits a server with a short context */
#define CONTROL_NUMBER         4729
#define CONTROL_TEXT           "4729"
#define MAX_SHEETS_WITH_LONERS 36   /* ungrouped images are only asked about up to here */
#define MAX_LISTED_BYTES       4000 /* of the names in use; a local server may have 4,096 tokens */
#define MAX_PROMPT_BYTES       ((size_t)64 << 10)
#define MIN_FOR_ONE_NAME       3 /* groups; fewer may well show the same */

static_assert(ICA_SINGLES_PER_SHEET < ICA_MAX_VISION_NAMES, "each row gets a name");

static const char usual_prompt[] =
    "Name each group in {language}, as the owner of these images would name its folder: a plural "
    "noun phrase of one to five words, in lower case except for proper names. First work out what "
    "the set as a whole is, and use the terms of that field. If all groups show one kind of thing, "
    "name the type, species, part or condition that its owner would sort by. Groups that differ "
    "only in what that owner would ignore, such as background, lighting or viewpoint, get exactly "
    "the same name, and will be merged. All others get different names.";

struct sheet_describer {
    struct ica_describer base;
    struct ica_vision_model *model;
    struct ica_sheet_options options;
    char *prompt; /* owned; that of the options */
};

/* One call of the describer. */
struct work {
    const struct sheet_describer *describer;
    const struct ica_describe_request *request;
    const struct ica_monitor *monitor;
    struct ica_vision_chat *chat;
    size_t n_images; /* per row */
    struct ica_group_caption *out;
    size_t *open; /* the clusters of this round; those that get another move to the front */
    size_t n_open;
    size_t n_again;
    size_t n_named;
};

struct sheet {
    size_t clusters[ICA_SINGLES_PER_SHEET];
    size_t n;
    struct ica_contact_sheet drawing;
    struct ica_buffer prompt;
};

static size_t control_row(const struct sheet *sheet)
{
    return (sheet->n + 1) / 2;
}

static size_t row_of(const struct sheet *sheet, size_t i)
{
    return i + (i >= control_row(sheet));
}

/* Progress counts groups, not the model's questions. */
static bool step(void *context, const char *stage, size_t done, size_t total)
{
    const struct work *work = context;
    (void)stage;
    (void)done;
    (void)total;
    return ica_monitor_step(work->monitor, ICA_STAGE_DESCRIBING, work->n_named,
                            work->request->clustering->n_clusters);
}

/* ---- Asking ---- */

static enum ica_status draw(struct work *work, struct sheet *sheet, uint32_t max_cell,
                            struct ica_error *err)
{
    struct ica_contact_sheet *drawing = &sheet->drawing;
    enum ica_status status = ica_sheet_init(drawing, sheet->n + 1, work->n_images, max_cell, err);
    for (size_t row = 0; row <= sheet->n && !status; row++) {
        ica_sheet_label(drawing, row, row + 1);
    }
    if (!status) {
        ica_sheet_write(drawing, control_row(sheet), CONTROL_NUMBER);
    }
    for (size_t i = 0; i < sheet->n && !status; i++) {
        struct ica_error failure = {0};
        struct ica_group_caption *caption = &work->out[sheet->clusters[i]];
        status =
            step(work, NULL, 0, 0)
                ? ica_sheet_show_group(drawing, row_of(sheet, i), work->request->pictures,
                                       work->request->clustering, sheet->clusters[i], &failure, err)
                : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
        if (failure.status) {
            (void)ica_error_prefix(&failure, failure.status,
                                   "Cannot reload any image of this group: ");
        }
        ica_text_store(caption->note, sizeof caption->note, failure.text);
    }
    return status;
}

static enum ica_status append_task(const struct work *work, struct ica_buffer *out,
                                   struct ica_error *err)
{
    static const char language_mark[] = "{language}";
    static const char images_mark[] = "{images}";
    const char *rest = work->request->task ? work->request->task : work->describer->prompt;
    enum ica_status status = ICA_OK;
    while (*rest && !status) {
        if (ica_text_starts_with(rest, language_mark)) {
            status = ica_buffer_append_text(out, ica_language_name(work->request->language), err);
            rest += strlen(language_mark);
        } else if (ica_text_starts_with(rest, images_mark)) {
            status = ica_buffer_printf(out, err, "%zu", work->n_images);
            rest += strlen(images_mark);
        } else {
            size_t length = 1 + strcspn(rest + 1, "{");
            status = ica_buffer_append(out, rest, length, err);
            rest += length;
        }
    }
    return status;
}

static enum ica_status append_names_in_use(const struct work *work, struct ica_buffer *out,
                                           struct ica_error *err)
{
    size_t start = out->size;
    enum ica_status status = ICA_OK;
    for (size_t c = 0; c < work->request->clustering->n_clusters && !status &&
                       out->size - start < MAX_LISTED_BYTES;
         c++) {
        const char *name = work->out[c].text;
        size_t first = 0;
        while (*name && strcmp(work->out[first].text, name) != 0) {
            first++;
        }
        if (*name && first == c) {
            status = ica_buffer_printf(out, err, "%s\n- %s",
                                       out->size > start
                                           ? ""
                                           : "\n\nOther groups of this set have the names below. "
                                             "Use one again only for a group that belongs with it.",
                                       name);
        }
    }
    return status;
}

static enum ica_status append_layout(const struct work *work, const struct sheet *sheet,
                                     struct ica_buffer *out, struct ica_error *err)
{
    const char *subject = work->request->subject;
    enum ica_status status = ica_buffer_printf(
        out, err,
        "This contact sheet has %zu strips, each with its number at the left. A strip shows %s a "
        "set of images.\n\n",
        sheet->n + 1, work->n_images > 1 ? "some images of one group from" : "one image of");
    return status || !subject || !*subject
               ? status
               : ica_buffer_printf(
                     out, err,
                     "The owner says what all of them show: %s. Your answer must fit that.\n\n",
                     subject);
}

static enum ica_status write_prompt(const struct work *work, struct sheet *sheet,
                                    struct ica_error *err)
{
    struct ica_buffer *out = &sheet->prompt;
    ica_buffer_init(out, MAX_PROMPT_BYTES);
    enum ica_status status = append_layout(work, sheet, out, err);
    status = status ? status : append_task(work, out, err);
    status = status || work->request->is_each_alone ? status : append_names_in_use(work, out, err);
    return status ? status
                  : ica_buffer_printf(
                        out, err,
                        "\n\nOne strip shows large digits instead of images: give those digits as "
                        "its text. Answer with nothing but a JSON object whose keys are \"1\" to "
                        "\"%zu\", and whose values are the texts for those strips. Give \"\" for a "
                        "strip that you cannot name.",
                        sheet->n + 1);
}

/* ---- Believing ---- */

/* Why none of the answer's names can be used; NULL if they can. */
static const char *find_fault(const struct sheet *sheet, const struct ica_vision_answer *answer)
{
    if (*answer->note) {
        return answer->note;
    }
    if (!strstr(answer->names[control_row(sheet)], CONTROL_TEXT)) {
        return "The captioning server's model misread the control number on the contact sheet, so "
               "its names were not used: try a larger model.";
    }
    size_t n_same = 1;
    while (n_same < sheet->n &&
           ica_captions_are_same(answer->names[0], answer->names[row_of(sheet, n_same)])) {
        n_same++;
    }
    return n_same == sheet->n && n_same >= MIN_FOR_ONE_NAME && *answer->names[0]
               ? "The captioning server gave all groups the same name."
               : NULL;
}

static void take_answer(struct work *work, const struct sheet *sheet,
                        const struct ica_vision_answer *answer)
{
    const char *fault = find_fault(sheet, answer);
    for (size_t i = 0; i < sheet->n; i++) {
        struct ica_group_caption *caption = &work->out[sheet->clusters[i]];
        const char *name = answer->names[row_of(sheet, i)];
        if (*caption->note) { /* its row was empty */
            continue;
        }
        if (!fault && ica_caption_is_name(name)) {
            ica_text_store(caption->text, sizeof caption->text, name);
            work->n_named++;
            continue;
        }
        ica_text_store(caption->note, sizeof caption->note,
                       fault ? fault : "The captioning server gave no name for this group.");
        if (!answer->is_hopeless) {
            work->open[work->n_again++] = sheet->clusters[i];
        }
    }
}

/* ---- Rounds ---- */

/* Ask about `n_sheets` sheets at once, which share the `n` clusters equally. */
static enum ica_status ask_together(struct work *work, const size_t clusters[], size_t n,
                                    size_t n_sheets, uint32_t max_cell, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct sheet *sheets = ica_scratch_array(&scratch, n_sheets, sizeof *sheets);
    struct ica_vision_question *questions =
        ica_scratch_array(&scratch, n_sheets, sizeof *questions);
    struct ica_vision_answer *answers = ica_scratch_array(&scratch, n_sheets, sizeof *answers);
    enum ica_status status = answers ? ICA_OK : ica_error_nomem(err, "the contact sheets");
    for (size_t s = 0; s < n_sheets && !status; s++) {
        struct sheet *sheet = &sheets[s];
        size_t first = s * n / n_sheets;
        sheet->n = (s + 1) * n / n_sheets - first;
        memcpy(sheet->clusters, clusters + first, sheet->n * sizeof *clusters);
        status = draw(work, sheet, max_cell, err);
        status = status ? status : write_prompt(work, sheet, err);
        questions[s] = (struct ica_vision_question){ica_buffer_text(&sheet->prompt),
                                                    &sheet->drawing.pixels, sheet->n + 1};
    }
    const struct ica_monitor monitor = {.step = step, .context = work};
    status =
        status ? status : work->chat->ask(work->chat, questions, n_sheets, &monitor, answers, err);
    for (size_t s = 0; s < n_sheets && sheets; s++) {
        if (!status) {
            take_answer(work, &sheets[s], &answers[s]);
        }
        ica_pixels_clear(&sheets[s].drawing.pixels);
        ica_buffer_clear(&sheets[s].prompt);
    }
    ica_scratch_clear(&scratch);
    return status;
}

/* Ask about all open clusters. The first sheet goes alone, so that the others know its names, and
 * is all that is tried if no group has a name after it. */
static enum ica_status ask_round(struct work *work, size_t per_sheet, uint32_t max_cell,
                                 struct ica_error *err)
{
    size_t n_sheets = (work->n_open + per_sheet - 1) / per_sheet;
    size_t n_asked = 0;
    enum ica_status status = ICA_OK;
    work->n_again = 0;
    for (size_t s = 0; s < n_sheets && !status && (s == 0 || work->n_named > 0);) {
        size_t n_together =
            s == 0 ? 1 : ica_size_min(work->describer->model->n_parallel, n_sheets - s);
        s += n_together;
        size_t end = s * work->n_open / n_sheets;
        status = ask_together(work, work->open + n_asked, end - n_asked, n_together, max_cell, err);
        n_asked = end;
    }
    /* The rest share the fate of the first sheet. */
    bool has_hope = work->n_again > 0;
    for (size_t i = n_asked; i < work->n_open && !status; i++) {
        memcpy(work->out[work->open[i]].note, work->out[work->open[0]].note, ICA_MAX_NOTE);
        if (has_hope) {
            work->open[work->n_again++] = work->open[i];
        }
    }
    work->n_open = work->n_again;
    return status;
}

/* The group of all ungrouped images has no subject. */
static void list_open_clusters(struct work *work)
{
    const struct ica_clustering *clustering = work->request->clustering;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        bool is_wanted =
            !cluster->unclustered ||
            (cluster->n_members == 1 && work->n_open < MAX_SHEETS_WITH_LONERS * GROUPS_PER_SHEET);
        if (is_wanted && !*work->out[c].text) {
            work->open[work->n_open++] = c;
        }
    }
}

static size_t groups_per_sheet(const struct ica_describe_request *request)
{
    return request->n_images == 1   ? ICA_SINGLES_PER_SHEET
           : request->n_images == 3 ? ICA_TRIPLES_PER_SHEET
                                    : GROUPS_PER_SHEET;
}

static struct work begin_work(const struct ica_describer *self,
                              const struct ica_describe_request *request,
                              const struct ica_monitor *monitor, struct ica_group_caption *out)
{
    const struct sheet_describer *describer = (const struct sheet_describer *)self;
    size_t most = describer->options.n_images;
    return (struct work){.describer = describer,
                         .request = request,
                         .monitor = monitor,
                         .n_images =
                             request->n_images ? ica_size_min(request->n_images, most) : most,
                         .out = out};
}

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err)
{
    const struct sheet_describer *describer = (const struct sheet_describer *)self;
    if (!request->pictures) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The images are not available, so they cannot be sent to a captioning server.");
    }
    struct work work = begin_work(self, request, monitor, out);
    work.open = ica_array_new(request->clustering->n_clusters, sizeof *work.open);
    if (!work.open) {
        return ica_error_nomem(err, "the descriptions");
    }
    list_open_clusters(&work);
    uint32_t side = describer->options.image_side;
    enum ica_status status =
        describer->model->open_chat(describer->model, request->n_requests, &work.chat, err);
    if (!status) {
        status = ask_round(&work, groups_per_sheet(request), side, err);
        side = side < SMALL_CELL ? side : SMALL_CELL;
        status = status ? status : ask_round(&work, GROUPS_PER_SMALL_SHEET, side, err);
        work.chat->close(work.chat);
    }
    free(work.open);
    return status;
}

/* ---- Suggesting ---- */

static enum ica_status ask_for_criteria(struct work *work, struct sheet *sheet,
                                        struct ica_vision_answer *answer, struct ica_error *err)
{
    const struct ica_vision_model *model = work->describer->model;
    enum ica_status status = draw(work, sheet, work->describer->options.image_side, err);
    status = status ? status : append_layout(work, sheet, &sheet->prompt, err);
    status =
        status
            ? status
            : ica_buffer_printf(
                  &sheet->prompt, err,
                  "Suggest up to three ways to sort this set that its owner would find useful, the "
                  "best first. Each must be visible in the images, and divide them into a few "
                  "groups. Write each in %s, as two to five words in lower case that could follow "
                  "\"sort by\". Answer with nothing but a JSON object: the keys \"1\" to \"3\" "
                  "have the ways, or \"\" if there are fewer, and the key \"4\" has the large "
                  "digits that one strip shows instead of an image.",
                  ica_language_name(work->request->language));
    status = status ? status : model->open_chat(model, work->request->n_requests, &work->chat, err);
    if (!status) {
        const struct ica_vision_question question = {ica_buffer_text(&sheet->prompt),
                                                     &sheet->drawing.pixels, ICA_MAX_CRITERIA + 1};
        const struct ica_monitor monitor = {.step = step, .context = work};
        status = work->chat->ask(work->chat, &question, 1, &monitor, answer, err);
        work->chat->close(work->chat);
    }
    return status;
}

static enum ica_status suggest(struct ica_describer *self,
                               const struct ica_describe_request *request,
                               const struct ica_monitor *monitor, struct ica_criteria *out,
                               struct ica_error *err)
{
    struct ica_group_caption notes[ICA_SINGLES_PER_SHEET] = {0};
    struct ica_vision_answer answer = {0};
    struct work work = begin_work(self, request, monitor, notes);
    struct sheet sheet = {.n = ica_size_min(request->clustering->n_clusters, ICA_SINGLES_PER_SHEET),
                          .prompt.max_bytes = MAX_PROMPT_BYTES};
    for (size_t i = 0; i < sheet.n; i++) {
        sheet.clusters[i] = i;
    }
    enum ica_status status =
        request->pictures ? ask_for_criteria(&work, &sheet, &answer, err) : ICA_OK;
    bool is_believed = !status && strstr(answer.names[ICA_MAX_CRITERIA], CONTROL_TEXT);
    for (size_t i = 0; i < ICA_MAX_CRITERIA && is_believed; i++) {
        const char *words = answer.names[i];
        bool is_new = strlen(words) < sizeof *out->items && ica_caption_is_name(words);
        for (size_t k = 0; k < out->n; k++) {
            is_new &= !ica_captions_are_same(out->items[k], words);
        }
        if (is_new) {
            ica_text_store(out->items[out->n++], sizeof *out->items, words);
        }
    }
    ica_pixels_clear(&sheet.drawing.pixels);
    ica_buffer_clear(&sheet.prompt);
    return status;
}

static void destroy(struct ica_describer *self)
{
    struct sheet_describer *describer = (struct sheet_describer *)self;
    describer->model->destroy(describer->model);
    free(describer->prompt);
    free(describer);
}

enum ica_status ica_sheet_describer_open(struct ica_describer **out, struct ica_vision_model *model,
                                         const struct ica_sheet_options *options,
                                         struct ica_error *err)
{
    static const struct ica_describer_ops ops = {
        .name = ICA_OPENAI_DESCRIBER,
        .compares_groups = true,
        .describe = describe,
        .suggest = suggest,
        .destroy = destroy,
    };
    struct sheet_describer *describer = malloc(sizeof *describer);
    char *prompt = ica_text_copy(*options->prompt ? options->prompt : usual_prompt);
    *out = NULL;
    if (!describer || !prompt) {
        free(describer);
        free(prompt);
        model->destroy(model);
        return ica_error_nomem(err, "the describer");
    }
    *describer = (struct sheet_describer){{&ops}, model, *options, prompt};
    describer->options.prompt = prompt;
    *out = &describer->base;
    return ICA_OK;
}
