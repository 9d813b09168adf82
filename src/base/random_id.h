/* SPDX-License-Identifier: Apache-2.0 */
/* Unique, unguessable random ids. */
#ifndef ICA_BASE_RANDOM_ID_H
#define ICA_BASE_RANDOM_ID_H

#include "base/error.h"

#define ICA_RANDOM_ID_SIZE     17 /* 16 hex digits and the final 0 */
#define ICA_RANDOM_SECRET_SIZE 33

/* Both fail with ICA_EIO, and leave the text empty, if the kernel gives no random bytes. */
enum ica_status ica_random_id(char id[ICA_RANDOM_ID_SIZE], struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_random_secret(char secret[ICA_RANDOM_SECRET_SIZE],
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Whether a key or cookie has the zeros that versions up to 0.4.0 issued without randomness. */
bool ica_secret_is_blank(const char *secret);

/* An id that differs from others but may be guessable: for traces and temporary names. */
void ica_unique_id(char id[ICA_RANDOM_ID_SIZE]);

#endif
