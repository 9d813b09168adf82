/* SPDX-License-Identifier: Apache-2.0 */
/* The analyser that reads the text in images, with the system's `tesseract`. */
#ifndef ICA_ADAPTERS_ANALYSERS_TESSERACT_TESSERACT_ANALYSER_H
#define ICA_ADAPTERS_ANALYSERS_TESSERACT_TESSERACT_ANALYSER_H

#include "ports/analyser.h"

#define ICA_INSTALL_TESSERACT                                                                      \
    "Reading text in images needs Tesseract: install tesseract-ocr, tesseract-ocr-por and "        \
    "tesseract-ocr-spa."

/* Succeeds also without Tesseract, which `prepare` looks for. ICA_ENOMEM. */
enum ica_status ica_tesseract_analyser_open(struct ica_analyser **out,
                                            const struct ica_analysis_plan *plan,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
