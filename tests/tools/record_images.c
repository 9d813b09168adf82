/* SPDX-License-Identifier: Apache-2.0 */
/* Prints what the main job learns from each image's pixels, for group_embeddings to replay.
 *
 *     record_images embed [OPTION...] PATH...
 *
 * A line has, between tabs: the path, the embedding, the probabilities of the classes, the shares
 * of the colours, and the score of being blank. A file that cannot be read has no line. */
#include <stdio.h>
#include <stdlib.h>

#include "cli/feed.h"
#include "program/program.h"

static void print_numbers(const float numbers[], size_t n)
{
    for (size_t i = 0; i < n; i++) {
        (void)printf("\t%.9g", (double)numbers[i]);
    }
}

static enum ica_status print_image(void *context, const struct ica_run_finding *finding,
                                   struct ica_error *err)
{
    const struct ica_feed *feed = context;
    const struct ica_image_features *image = finding->features;
    (void)err;
    if (image) {
        (void)fputs(feed->names[finding->file], stdout);
        print_numbers(image->numbers, image->n_numbers);
        print_numbers(image->colours.share, ICA_COLOUR_COUNT);
        (void)printf("\t%d\n", image->quality.scores[ICA_FAULT_BLANK]);
    }
    return ICA_OK;
}

static enum ica_status record(const struct ica_engine *engine, const struct ica_settings *settings,
                              struct ica_error *err)
{
    struct ica_feed feed = {.every_name = true, .visit = print_image, .context = &feed};
    const struct ica_run_options options = {.max_images = (size_t)settings->max_images};
    struct ica_run *run = NULL;
    enum ica_status status =
        ica_feed_find(&feed, settings, settings->paths, settings->n_paths, err);
    status = status ? status : ica_run_open(&run, engine, &options, NULL, err);
    status = status ? status : ica_feed_run(&feed, engine, run, err);
    status = status ? status : ica_run_embed(run, print_image, &feed, err);
    ica_run_close(run);
    ica_feed_clear(&feed);
    return status;
}

int main(int argc, char **argv)
{
    static struct program program;
    static struct ica_settings settings;
    static struct ica_engine engine;
    struct ica_error err = {0};
    if (ica_settings_read(&settings, argc, argv, &err) ||
        ica_program_open_engine(&program.base, &settings, &engine, &err) ||
        record(&engine, &settings, &err)) {
        (void)fprintf(stderr, "%s\n", err.text);
        return EXIT_FAILURE;
    }
    ica_program_close_engine(&program);
    ica_settings_clear(&settings);
    return EXIT_SUCCESS;
}
