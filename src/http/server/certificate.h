/* SPDX-License-Identifier: Apache-2.0 */
/* The certificate that encrypted ports show. There is one for the whole process: libmicrohttpd asks
 * for it without saying for which server. */
#ifndef ICA_HTTP_SERVER_CERTIFICATE_H
#define ICA_HTTP_SERVER_CERTIFICATE_H

#include <gnutls/abstract.h>

#include "base/error.h"

/* Show from now on the certificate in a PEM file, its chain behind it, whose private key is in
 * another one, or in the same. If they cannot be read or do not belong together, the last one stays
 * (ICA_EINVALID, ICA_ENOMEM). Connections that exist are not touched. From one thread. */
enum ica_status ica_http_certificate_read(const char *file, const char *key_file,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* gnutls_certificate_retrieve_function2 */
int ica_http_certificate_give(gnutls_session_t session, const gnutls_datum_t *authorities,
                              int n_authorities, const gnutls_pk_algorithm_t *algorithms,
                              int n_algorithms, gnutls_pcert_st **chain, unsigned *n,
                              gnutls_privkey_t *key);

/* Once no port is open any more. */
void ica_http_certificate_forget(void);

#endif
