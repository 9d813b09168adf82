/* SPDX-License-Identifier: Apache-2.0 */
/* The handlers that the routing table (routes.c) names, by source file, and the few functions that
 * those files share. struct ica_http_route says when each is called. */
#ifndef ICA_HTTP_ROUTES_HANDLERS_H
#define ICA_HTTP_ROUTES_HANDLERS_H

#include "http/replies/reply.h"
#include "http/uploads/header_value.h"

/* ---- Grouping and embedding uploaded images: routes/cluster_routes.c ------------------------- */

/* Open the upload of POST /v1/cluster, which takes options, or refuse. */
void ica_http_cluster_begin(struct ica_http_request *request);

/* Open the upload of POST /cluster-images, which takes only images, or refuse. */
void ica_http_cluster_images_begin(struct ica_http_request *request);

/* Open the upload of POST /v1/embed, or refuse. */
void ica_http_embed_begin(struct ica_http_request *request);

/* Receive the body, and reply with the result or with a stream of events. */
enum MHD_Result ica_http_cluster_reply(struct ica_http_request *request);

/* Get the Content-Type of an upload. False if it is refused: it is no form, or too large. */
bool ica_http_form_type(struct ica_http_request *request, struct ica_slice *type);

/* ---- Server information and health checks: routes/info_routes.c ------------------------------ */

enum MHD_Result ica_http_info_reply(struct ica_http_request *request);

/* GET /health: whether the last run that reached the model succeeded. */
enum MHD_Result ica_http_health_reply(struct ica_http_request *request);

/* GET /livez: the process responds. GET /readyz: it is healthy and accepts requests. */
enum MHD_Result ica_http_live_reply(struct ica_http_request *request);
enum MHD_Result ica_http_ready_reply(struct ica_http_request *request);

/* ---- The folder that the server keeps indexed: routes/library_routes.c ----------------------- */

enum MHD_Result ica_http_search_reply(struct ica_http_request *request);
enum MHD_Result ica_http_similar_reply(struct ica_http_request *request);
enum MHD_Result ica_http_library_reply(struct ica_http_request *request);
enum MHD_Result ica_http_library_update_reply(struct ica_http_request *request);

/* ---- The models that a request may choose: routes/model_routes.c ----------------------------- */

enum MHD_Result ica_http_models_reply(struct ica_http_request *request);
enum MHD_Result ica_http_model_reply(struct ica_http_request *request);

/* ---- Installing and switching models: routes/offer_routes.c ---------------------------------- */

/* Add the members "offered" and "change" to the reply object `models`, if the caller may change the
 * model. False if out of memory. */
bool ica_http_add_offers(const struct ica_http_request *request, json_t *models);

enum MHD_Result ica_http_model_use_reply(struct ica_http_request *request);
enum MHD_Result ica_http_model_install_reply(struct ica_http_request *request);
enum MHD_Result ica_http_model_leave_reply(struct ica_http_request *request);

/* ---- Exchanging an API key for a session cookie: access/session_routes.c --------------------- */

enum MHD_Result ica_http_session_reply(struct ica_http_request *request);
enum MHD_Result ica_http_session_begin_reply(struct ica_http_request *request);
enum MHD_Result ica_http_session_end_reply(struct ica_http_request *request);

/* ---- Replacing the secret of an API key: access/key_routes.c --------------------------------- */

enum MHD_Result ica_http_key_rotate_reply(struct ica_http_request *request);

/* ---- Collections and their jobs: collections/ ------------------------------------------------ */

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
enum MHD_Result ica_http_picture_reply(struct ica_http_request *request);
enum MHD_Result ica_http_original_reply(struct ica_http_request *request);
enum MHD_Result ica_http_sidecar_reply(struct ica_http_request *request);
enum MHD_Result ica_http_frames_reply(struct ica_http_request *request);
enum MHD_Result ica_http_clip_reply(struct ica_http_request *request);
enum MHD_Result ica_http_moment_reply(struct ica_http_request *request);
enum MHD_Result ica_http_portrait_reply(struct ica_http_request *request);

/* image_upload.c */
void ica_http_images_close(struct ica_http_image_upload *upload); /* accepts NULL */
void ica_http_images_begin(struct ica_http_request *request);
enum MHD_Result ica_http_images_send_reply(struct ica_http_request *request);

/* group_routes.c */
enum MHD_Result ica_http_groups_reply(struct ica_http_request *request);
enum MHD_Result ica_http_group_reply(struct ica_http_request *request);
enum MHD_Result ica_http_suggestions_reply(struct ica_http_request *request);
enum MHD_Result ica_http_ungrouped_reply(struct ica_http_request *request);
enum MHD_Result ica_http_themes_reply(struct ica_http_request *request);

/* grouping_routes.c */
enum MHD_Result ica_http_grouping_create_reply(struct ica_http_request *request);
enum MHD_Result ica_http_grouping_change_reply(struct ica_http_request *request);
enum MHD_Result ica_http_grouping_remove_reply(struct ica_http_request *request);

/* duplicate_routes.c */
enum MHD_Result ica_http_shots_reply(struct ica_http_request *request);
enum MHD_Result ica_http_duplicates_reply(struct ica_http_request *request);

/* clean_up_routes.c */
enum MHD_Result ica_http_clean_up_reply(struct ica_http_request *request);
enum MHD_Result ica_http_clean_up_accept_reply(struct ica_http_request *request);
enum MHD_Result ica_http_clean_up_review_reply(struct ica_http_request *request);

/* move_routes.c */
enum MHD_Result ica_http_moved_reply(struct ica_http_request *request);
enum MHD_Result ica_http_move_reply(struct ica_http_request *request);

/* burst_routes.c */
enum MHD_Result ica_http_bursts_reply(struct ica_http_request *request);

/* search_routes.c */
enum MHD_Result ica_http_collection_search_reply(struct ica_http_request *request);
enum MHD_Result ica_http_album_suggestions_reply(struct ica_http_request *request);
enum MHD_Result ica_http_vector_search_reply(struct ica_http_request *request);
enum MHD_Result ica_http_outliers_reply(struct ica_http_request *request);

/* file_routes.c */
enum MHD_Result ica_http_files_reply(struct ica_http_request *request);
enum MHD_Result ica_http_outdated_reply(struct ica_http_request *request);
enum MHD_Result ica_http_related_file_reply(struct ica_http_request *request);

/* sheet_routes.c */
enum MHD_Result ica_http_sheets_reply(struct ica_http_request *request);

/* classifier_routes.c */
enum MHD_Result ica_http_classifier_reply(struct ica_http_request *request);
enum MHD_Result ica_http_classify_reply(struct ica_http_request *request);

/* dataset_routes.c */
enum MHD_Result ica_http_dataset_reply(struct ica_http_request *request);

/* review_routes.c */
enum MHD_Result ica_http_review_reply(struct ica_http_request *request);
enum MHD_Result ica_http_review_parts_reply(struct ica_http_request *request);

/* insight_routes.c */
enum MHD_Result ica_http_labels_reply(struct ica_http_request *request);
enum MHD_Result ica_http_image_description_reply(struct ica_http_request *request);
enum MHD_Result ica_http_suggested_by_reply(struct ica_http_request *request);
enum MHD_Result ica_http_comparison_reply(struct ica_http_request *request);
enum MHD_Result ica_http_map_reply(struct ica_http_request *request);

/* text_routes.c */
enum MHD_Result ica_http_text_reply(struct ica_http_request *request);
enum MHD_Result ica_http_text_switch_reply(struct ica_http_request *request);
enum MHD_Result ica_http_image_text_reply(struct ica_http_request *request);

/* people_routes.c */
enum MHD_Result ica_http_people_reply(struct ica_http_request *request);
enum MHD_Result ica_http_people_switch_reply(struct ica_http_request *request);
enum MHD_Result ica_http_people_questions_reply(struct ica_http_request *request);
enum MHD_Result ica_http_faces_reply(struct ica_http_request *request);

/* album_routes.c */
enum MHD_Result ica_http_albums_reply(struct ica_http_request *request);
enum MHD_Result ica_http_album_reply(struct ica_http_request *request);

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

/* End the event streams whose key, session or role is gone. May wait. */
void ica_http_review_streams(struct ica_http_service *service);

/* job_routes.c */
enum MHD_Result ica_http_jobs_reply(struct ica_http_request *request);
enum MHD_Result ica_http_job_reply(struct ica_http_request *request);
enum MHD_Result ica_http_job_cancel_reply(struct ica_http_request *request);

/* access_routes.c */
enum MHD_Result ica_http_access_reply(struct ica_http_request *request);
enum MHD_Result ica_http_access_change_reply(struct ica_http_request *request);

/* Add `role`, `owner` and `shared_with`, as the caller may see them, to the object `json`. Takes
 * and returns it; NULL when memory is short. They differ between callers, so they do not belong in
 * an answer whose ETag is the collection's revision. */
json_t *ica_http_add_access(const struct ica_http_request *request,
                            const struct ica_collection *collection, json_t *json);

#endif
