/* SPDX-License-Identifier: Apache-2.0 */
/* The captioner port: SmolVLM on an engine. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_NETWORK_CAPTIONER_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_NETWORK_CAPTIONER_H

#include "ports/captioner.h"

#define ICA_MAX_CAPTIONER_PICTURES     64
#define ICA_DEFAULT_CAPTIONER_PICTURES 8 /* more are hardly faster */

/* Open a captioner for up to ICA_MAX_CAPTIONER_PICTURES per call, each of which takes 6 MB with
 * SmolVLM-256M. The model is loaded by the first call of `caption`, which takes a few seconds
 * longer. Fails with ICA_EINVALID (another architecture, or numbers out of range) or ICA_ENOMEM. */
enum ica_status ica_network_captioner_open(struct ica_captioner **out,
                                           const struct ica_captioner_config *config,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
