/* SPDX-License-Identifier: Apache-2.0 */
/* Helper: renders an SVG to a PNG. No base URL is set, so librsvg follows no reference to other
 * files or to the network. */
#include <math.h>

#include <librsvg/rsvg.h>

#include "helpers/limits.h"

#define MAX_SECONDS 10
#define SHORT_SIDE  640 /* twice the input size of most models */
#define MAX_SIDE    4096

/* The drawing's size in any unit: as declared, or else its bounding box. */
static bool measure(RsvgHandle *drawing, double *width, double *height, GError **error)
{
    gboolean has_box;
    RsvgRectangle box;
    RsvgRectangle ink;
    if (rsvg_handle_get_intrinsic_size_in_pixels(drawing, width, height)) {
        return *width > 0 && *height > 0;
    }
    rsvg_handle_get_intrinsic_dimensions(drawing, NULL, NULL, NULL, NULL, &has_box, &box);
    if (!has_box && !rsvg_handle_get_geometry_for_element(drawing, NULL, &ink, &box, error)) {
        return false;
    }
    *width = box.width;
    *height = box.height;
    return *width > 0 && *height > 0;
}

static cairo_status_t write_png(void *to, const unsigned char *bytes, unsigned size)
{
    return fwrite(bytes, 1, size, to) == size ? CAIRO_STATUS_SUCCESS : CAIRO_STATUS_WRITE_ERROR;
}

/* Without libxml2's limit of 10 MB on an attribute, which embedded pictures exceed. The process has
 * limits of its own. */
static RsvgHandle *parse(const struct ica_helper_input *input, GError **error)
{
    GInputStream *stream =
        g_memory_input_stream_new_from_data(input->bytes, (gssize)input->size, NULL);
    RsvgHandle *drawing =
        rsvg_handle_new_from_stream_sync(stream, NULL, RSVG_HANDLE_FLAG_UNLIMITED, NULL, error);
    g_object_unref(stream);
    return drawing;
}

int main(void)
{
    struct ica_helper_input input = ica_helper_begin(MAX_SECONDS, ICA_SANDBOX_SYSTEM_FILES);
    double width;
    double height;
    GError *error = NULL;
    RsvgHandle *drawing = parse(&input, &error);
    if (!drawing) {
        ica_helper_fail(ICA_ECORRUPT, "The SVG is damaged: %s", error->message);
    }
    if (!measure(drawing, &width, &height, &error)) {
        ica_helper_fail(ICA_ECORRUPT, "Cannot render the SVG: %s",
                        error ? error->message : "it is empty.");
    }
    double scale = fmin(SHORT_SIDE / fmin(width, height), MAX_SIDE / fmax(width, height));
    RsvgRectangle page = {.width = fmax(round(width * scale), 1),
                          .height = fmax(round(height * scale), 1)};
    cairo_surface_t *surface =
        cairo_image_surface_create(CAIRO_FORMAT_ARGB32, (int)page.width, (int)page.height);
    cairo_t *canvas = cairo_create(surface);
    if (!rsvg_handle_render_document(drawing, canvas, &page, &error)) {
        ica_helper_fail(ICA_ECORRUPT, "Cannot render the SVG: %s", error->message);
    }
    if (cairo_surface_write_to_png_stream(surface, write_png, stdout)) {
        ica_helper_fail(ICA_ENOMEM, "Not enough memory for an SVG.");
    }
    ica_helper_end();
}
