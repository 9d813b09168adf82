/* SPDX-License-Identifier: Apache-2.0 */
/* The captioner port: SmolVLM, Florence-2 and BLIP on an engine. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_NETWORK_CAPTIONER_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_NETWORK_CAPTIONER_H

#include "ports/captioner.h"

#define ICA_MAX_CAPTIONER_PICTURES     64
#define ICA_DEFAULT_CAPTIONER_PICTURES 8 /* more are hardly faster */

/* Open a captioner for up to ICA_MAX_CAPTIONER_PICTURES a call. BLIP-base takes 43 MB for each
 * picture of a call, and as much again for each one that is computed at once: one per thread;
 * Florence-2-base takes 45 MB for each one, SmolVLM-256M 6 MB. The model's files are read at the
 * first call of caption, which then takes some seconds more: where nobody asks for captions it
 * costs nothing. ICA_EINVALID (another architecture, or numbers out of range), ICA_ENOMEM. */
enum ica_status ica_network_captioner_open(struct ica_captioner **out,
                                           const struct ica_captioner_config *config,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
