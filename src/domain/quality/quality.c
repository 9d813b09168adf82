/* SPDX-License-Identifier: Apache-2.0 */
/* What is wrong with an image: a score for each fault, and the flags that follow from them. */
#include "domain/quality/quality.h"

#include <math.h>
#include <string.h>

#include "base/choice.h"

const struct ica_choice ica_faults[ICA_N_FAULTS + 1] = {
    {"blurred", ICA_FAULT_BLURRED},
    {"dark", ICA_FAULT_DARK},
    {"overexposed", ICA_FAULT_OVEREXPOSED},
    {"blank", ICA_FAULT_BLANK},
    {"tiny", ICA_FAULT_TINY},
    {"odd_aspect_ratio", ICA_FAULT_ODD_ASPECT_RATIO},
    {"foreign", ICA_FAULT_FOREIGN},
    {0},
};

unsigned ica_quality_flags(const struct ica_quality *quality)
{
    unsigned flags = 0;
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS; fault++) {
        flags |= (unsigned)ica_quality_has(quality, fault) << fault;
    }
    return flags;
}

void ica_quality_keep_flags(struct ica_quality *quality, unsigned flags)
{
    quality->usual |= (uint8_t)(ica_quality_flags(quality) & ~flags);
}

bool ica_quality_read_flags(const char *text, unsigned *flags)
{
    return ica_choice_list_read(ica_faults, "any", text, flags);
}

void ica_quality_set(struct ica_quality *quality, enum ica_fault fault, double score)
{
    quality->scores[fault] = (uint8_t)round(fmin(fmax(score, 0), 1) * ICA_WORST_SCORE);
}

void ica_quality_set_foreign(struct ica_quality *quality, double score)
{
    bool is_explained = (ica_quality_flags(quality) & ~(1U << ICA_FAULT_FOREIGN)) != 0;
    ica_quality_set(quality, ICA_FAULT_FOREIGN, quality->is_measured && !is_explained ? score : 0);
}

struct ica_quality ica_quality_from_bytes(const uint8_t scores[ICA_N_FAULTS])
{
    struct ica_quality quality = {.is_measured = true};
    for (size_t i = 0; i < ICA_N_FAULTS; i++) {
        quality.scores[i] = scores[i] < ICA_WORST_SCORE ? scores[i] : ICA_WORST_SCORE;
    }
    return quality;
}

void ica_put_flagged_last(size_t members[], size_t n, const bool is_flagged[], size_t scratch[])
{
    size_t n_good = 0;
    size_t n_flagged = 0;
    for (size_t i = 0; i < n; i++) {
        if (is_flagged[members[i]]) {
            scratch[n_flagged++] = members[i];
        } else {
            members[n_good++] = members[i];
        }
    }
    memcpy(members + n_good, scratch, n_flagged * sizeof *members);
}

static enum ica_status append_list(struct ica_buffer *out, const struct ica_quality *quality,
                                   const char *separator, bool has_scores, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    const char *before = "";
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS && !status; fault++) {
        if (ica_quality_has(quality, fault)) {
            status = ica_buffer_printf(out, err, "%s%s", before, ica_faults[fault].name);
            if (!status && has_scores) {
                status = ica_buffer_printf(out, err, " %.2f", ica_quality_score(quality, fault));
            }
            before = separator;
        }
    }
    return status;
}

enum ica_status ica_quality_append_flags(struct ica_buffer *out, const struct ica_quality *quality,
                                         struct ica_error *err)
{
    return append_list(out, quality, ", ", true, err);
}

enum ica_status ica_quality_append_csv(struct ica_buffer *out, const struct ica_quality *quality,
                                       struct ica_error *err)
{
    enum ica_status status = append_list(out, quality, "; ", false, err);
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS && !status; fault++) {
        status = quality->is_measured
                     ? ica_buffer_printf(out, err, ",%.2f", ica_quality_score(quality, fault))
                     : ica_buffer_append_text(out, ",", err);
    }
    return status;
}
