/* SPDX-License-Identifier: Apache-2.0 */
/* The checks of the `doctor` command, one function per part of an installation. Each adds its
 * findings, with a remedy for every problem. They modify nothing but caches. */
#ifndef ICA_PROGRAM_DOCTOR_CHECKS_H
#define ICA_PROGRAM_DOCTOR_CHECKS_H

#include "program/program.h"

/* Image formats, helper programs and the sandbox, in which a test image is decoded. */
void ica_check_decoders(const struct ica_settings *settings, struct ica_checkup *checkup);

/* FFmpeg and Tesseract: in the sandbox, they decode a clip and read a word. */
void ica_check_tools(struct ica_checkup *checkup);

/* Folders that are written to, and the databases in them, which are read from end to end. */
void ica_check_storage(const struct ica_settings *settings, struct ica_checkup *checkup);

/* The PostgreSQL database at `url`, and pgvector. */
void ica_check_database(const char *url, const char *blobs, struct ica_checkup *checkup);

/* Whether the database can be opened without creating or upgrading its tables. */
bool ica_is_database_up_to_date(const char *url);

/* Whether objects can be stored at the S3 URL. */
void ica_check_bucket(const char *url, struct ica_checkup *checkup);

/* Whether `place`, the value of --blobs, is where a store keeps its files. */
void ica_check_blobs_of_folder(const char *folder, const char *place, struct ica_checkup *checkup);
void ica_check_blobs_of_database(struct ica_sql_pool *pool, const char *place,
                                 struct ica_checkup *checkup);

#endif
