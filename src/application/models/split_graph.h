/* SPDX-License-Identifier: Apache-2.0 */
/* Some exports hold in one graph what is computed at different times. Such a graph is cut in two
 * when its model is installed, so that neither part costs time or memory when the other is wanted.
 */
#ifndef ICA_APPLICATION_MODELS_SPLIT_GRAPH_H
#define ICA_APPLICATION_MODELS_SPLIT_GRAPH_H

#include "application/models/model_tools.h"
#include "base/error.h"

/* A part, and the file that it becomes. */
struct ica_graph_cut {
    const char *name;
    struct ica_graph_part part;
};

/* Write one part of the graph at path `graph` into the folder, and describe the new file in `file`.
 * It may overwrite the source graph. Fails with ICA_EMODEL (it does not have such outputs),
 * ICA_ETOOLARGE, ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_cut_graph(const struct ica_model_tools *tools, const char *folder,
                              const char *graph, const struct ica_graph_cut *part,
                              struct ica_model_file *file, struct ica_error *err) ICA_MUST_CHECK;

/* Cut the package's file `whole` in the staging folder into two files there, and put these into the
 * package instead. The original file is not removed. Fails with ICA_EMODEL (it does not have such
 * outputs), ICA_EINVALID (a file has one of these names), ICA_ETOOLARGE, ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_split_graph(const struct ica_model_tools *tools, struct ica_staging *staging,
                                const char *whole, const struct ica_graph_cut cuts[2],
                                struct ica_model_package *package,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
