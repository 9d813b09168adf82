/* SPDX-License-Identifier: Apache-2.0 */
#include "support/json/agreement_json.h"

json_t *ica_json_agreement(const struct ica_agreement *agreement)
{
    return json_pack("{s:f, s:f, s:f, s:f}", "rand_index", agreement->rand_index, "precision",
                     agreement->precision, "recall", agreement->recall, "purity",
                     agreement->purity);
}
