/* SPDX-License-Identifier: Apache-2.0 */
/* The languages that descriptions are written in. */
#ifndef ICA_DOMAIN_DESCRIPTION_WORDS_LANGUAGE_H
#define ICA_DOMAIN_DESCRIPTION_WORDS_LANGUAGE_H

enum ica_language {
    ICA_LANGUAGE_EN, /* the default */
    ICA_LANGUAGE_PT, /* Brazilian */
    ICA_LANGUAGE_ES,
    ICA_LANGUAGE_COUNT,
};

/* The ISO 639-1 code: "pt". Static. */
const char *ica_language_code(enum ica_language language);

/* The English name: "Portuguese". Static. */
const char *ica_language_name(enum ica_language language);

#endif
