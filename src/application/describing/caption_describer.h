/* SPDX-License-Identifier: Apache-2.0 */
/* The describer "smolvlm": captions the most central images of each cluster, and proposes the noun
 * phrase that the captions share. */
#ifndef ICA_APPLICATION_DESCRIBING_CAPTION_DESCRIBER_H
#define ICA_APPLICATION_DESCRIBING_CAPTION_DESCRIBER_H

#include "ports/captioner.h"
#include "ports/describer.h"

/* `captioner` is borrowed and must outlive the describer. It writes only English, so a request for
 * another language fails with ICA_EUNAVAILABLE. Opening fails with ICA_ENOMEM. */
enum ica_status ica_caption_describer_open(struct ica_describer **out,
                                           struct ica_captioner *captioner,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
