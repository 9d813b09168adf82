/* SPDX-License-Identifier: Apache-2.0 */
/* Unique, unguessable random ids. */
#ifndef ICA_BASE_RANDOM_ID_H
#define ICA_BASE_RANDOM_ID_H

#define ICA_RANDOM_ID_SIZE 17 /* 16 hex digits and the final 0 */

void ica_random_id(char id[ICA_RANDOM_ID_SIZE]);

#endif
