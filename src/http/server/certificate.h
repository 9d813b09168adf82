/* SPDX-License-Identifier: Apache-2.0 */
/* The TLS certificate. It is process-wide, because libmicrohttpd's callback does not identify the
 * server. */
#ifndef ICA_HTTP_SERVER_CERTIFICATE_H
#define ICA_HTTP_SERVER_CERTIFICATE_H

#include <gnutls/abstract.h>

#include "base/error.h"

/* Load a certificate and its chain from the PEM `file`, and its private key from `key_file`, which
 * may be the same. If they are unreadable or do not match, the previous certificate stays in use
 * (ICA_EINVALID, ICA_ENOMEM). Open connections are unaffected. Call from one thread only. */
enum ica_status ica_http_certificate_read(const char *file, const char *key_file,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* gnutls_certificate_retrieve_function2 */
int ica_http_certificate_give(gnutls_session_t session, const gnutls_datum_t *authorities,
                              int n_authorities, const gnutls_pk_algorithm_t *algorithms,
                              int n_algorithms, gnutls_pcert_st **chain, unsigned *n,
                              gnutls_privkey_t *key);

/* Free the certificate after all ports are closed. */
void ica_http_certificate_forget(void);

#endif
