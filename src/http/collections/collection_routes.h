/* SPDX-License-Identifier: Apache-2.0 */
/* Collections over HTTP: each function replies to one row of http/routes/routes.c. */
#ifndef ICA_HTTP_COLLECTIONS_COLLECTION_ROUTES_H
#define ICA_HTTP_COLLECTIONS_COLLECTION_ROUTES_H

#include "http/replies/reply.h"

/* collection_routes.c */
enum MHD_Result ica_http_collections_reply(struct ica_http_request *request);
enum MHD_Result ica_http_collection_create_reply(struct ica_http_request *request);
enum MHD_Result ica_http_collection_reply(struct ica_http_request *request);
enum MHD_Result ica_http_collection_change_reply(struct ica_http_request *request);
enum MHD_Result ica_http_collection_remove_reply(struct ica_http_request *request);
enum MHD_Result ica_http_collection_update_reply(struct ica_http_request *request);

/* folder_routes.c */
enum MHD_Result ica_http_folders_reply(struct ica_http_request *request);

/* image_routes.c */
enum MHD_Result ica_http_images_reply(struct ica_http_request *request);
enum MHD_Result ica_http_issues_reply(struct ica_http_request *request);
enum MHD_Result ica_http_image_reply(struct ica_http_request *request);
enum MHD_Result ica_http_preview_reply(struct ica_http_request *request);
enum MHD_Result ica_http_original_reply(struct ica_http_request *request);
enum MHD_Result ica_http_sidecar_reply(struct ica_http_request *request);

/* image_upload.c */
void ica_http_images_close(struct ica_http_image_upload *upload); /* accepts NULL */
void ica_http_images_begin(struct ica_http_request *request);
enum MHD_Result ica_http_images_send_reply(struct ica_http_request *request);

/* group_routes.c */
enum MHD_Result ica_http_groups_reply(struct ica_http_request *request);
enum MHD_Result ica_http_group_reply(struct ica_http_request *request);
enum MHD_Result ica_http_themes_reply(struct ica_http_request *request);
enum MHD_Result ica_http_grouping_create_reply(struct ica_http_request *request);
enum MHD_Result ica_http_grouping_change_reply(struct ica_http_request *request);
enum MHD_Result ica_http_grouping_remove_reply(struct ica_http_request *request);
enum MHD_Result ica_http_duplicates_reply(struct ica_http_request *request);
enum MHD_Result ica_http_clean_up_reply(struct ica_http_request *request);
enum MHD_Result ica_http_clean_up_accept_reply(struct ica_http_request *request);
enum MHD_Result ica_http_clean_up_review_reply(struct ica_http_request *request);
enum MHD_Result ica_http_bursts_reply(struct ica_http_request *request);

/* search_routes.c */
enum MHD_Result ica_http_collection_search_reply(struct ica_http_request *request);
enum MHD_Result ica_http_vector_search_reply(struct ica_http_request *request);
enum MHD_Result ica_http_outliers_reply(struct ica_http_request *request);

/* file_routes.c */
enum MHD_Result ica_http_files_reply(struct ica_http_request *request);
enum MHD_Result ica_http_related_file_reply(struct ica_http_request *request);

/* dataset_routes.c */
enum MHD_Result ica_http_dataset_reply(struct ica_http_request *request);

/* insight_routes.c */
enum MHD_Result ica_http_labels_reply(struct ica_http_request *request);
enum MHD_Result ica_http_comparison_reply(struct ica_http_request *request);
enum MHD_Result ica_http_map_reply(struct ica_http_request *request);

/* timeline_routes.c */
enum MHD_Result ica_http_timeline_reply(struct ica_http_request *request);

/* decision_routes.c */
enum MHD_Result ica_http_decisions_reply(struct ica_http_request *request);
enum MHD_Result ica_http_decide_reply(struct ica_http_request *request);
enum MHD_Result ica_http_undo_reply(struct ica_http_request *request);
enum MHD_Result ica_http_redo_reply(struct ica_http_request *request);

/* collection_events.c */
enum MHD_Result ica_http_job_events_reply(struct ica_http_request *request);
enum MHD_Result ica_http_collection_events_reply(struct ica_http_request *request);

/* job_routes.c */
enum MHD_Result ica_http_jobs_reply(struct ica_http_request *request);
enum MHD_Result ica_http_job_reply(struct ica_http_request *request);
enum MHD_Result ica_http_job_cancel_reply(struct ica_http_request *request);

#endif
