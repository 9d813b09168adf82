/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the process-wide TLS certificate, and supplies it to GnuTLS during handshakes. */
#include "http/server/certificate.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#define MAX_CHAIN 16

/* A certificate chain and its key; immutable once in use. Handshakes may still use older ones, so
 * all are retained: they are small, and renewed only every few weeks. */
struct identity {
    struct identity *older;
    gnutls_pcert_st chain[MAX_CHAIN];
    unsigned n;
    gnutls_privkey_t key;
};

static _Atomic(struct identity *) shown;

static void destroy(struct identity *identity)
{
    for (unsigned i = 0; i < identity->n; i++) {
        gnutls_pcert_deinit(&identity->chain[i]);
    }
    if (identity->key) {
        gnutls_privkey_deinit(identity->key);
    }
    free(identity);
}

/* Import the chain and key from the credentials `read`. Returns a GnuTLS error code; 0 =
 * success. */
static int import_identity(struct identity *identity, gnutls_certificate_credentials_t read)
{
    gnutls_x509_crt_t *chain = NULL;
    gnutls_x509_privkey_t key = NULL;
    unsigned n = 0;
    int code = gnutls_certificate_get_x509_crt(read, 0, &chain, &n);
    if (!code && n > MAX_CHAIN) {
        code = GNUTLS_E_SHORT_MEMORY_BUFFER;
    }
    for (unsigned i = 0; i < n && !code; i++) {
        code = gnutls_pcert_import_x509(&identity->chain[i], chain[i], 0);
        identity->n += !code;
    }
    if (!code) {
        code = gnutls_certificate_get_x509_key(read, 0, &key);
    }
    if (!code) {
        code = gnutls_privkey_init(&identity->key);
    }
    if (!code) {
        code = gnutls_privkey_import_x509(identity->key, key, GNUTLS_PRIVKEY_IMPORT_COPY);
    }
    for (unsigned i = 0; i < n; i++) {
        gnutls_x509_crt_deinit(chain[i]);
    }
    gnutls_free(chain);
    gnutls_x509_privkey_deinit(key);
    return code;
}

static enum ica_status report_error(int code, const char *file, const char *key_file,
                                    struct ica_error *err)
{
    if (code == GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE && strcmp(file, key_file) == 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "%s does not contain a certificate with its private key. If the key "
                             "is in another file, pass it with --tls-key.",
                             file);
    }
    return ica_error_set(err, ICA_EINVALID,
                         "The certificate in %s and the private key in %s cannot be used: %s", file,
                         key_file, gnutls_strerror(code));
}

enum ica_status ica_http_certificate_read(const char *file, const char *key_file,
                                          struct ica_error *err)
{
    gnutls_certificate_credentials_t read = NULL;
    struct identity *identity = calloc(1, sizeof *identity);
    if (!identity || gnutls_certificate_allocate_credentials(&read)) {
        free(identity);
        return ica_error_nomem(err, "the certificate");
    }
    int code =
        gnutls_certificate_set_x509_key_file2(read, file, key_file, GNUTLS_X509_FMT_PEM, NULL, 0);
    if (code >= 0) {
        code = import_identity(identity, read);
    }
    gnutls_certificate_free_credentials(read);
    if (code) {
        destroy(identity);
        return report_error(code, file, key_file, err);
    }
    identity->older = atomic_load(&shown);
    atomic_store(&shown, identity);
    return ICA_OK;
}

int ica_http_certificate_give(gnutls_session_t session, const gnutls_datum_t *authorities,
                              int n_authorities, const gnutls_pk_algorithm_t *algorithms,
                              int n_algorithms, gnutls_pcert_st **chain, unsigned *n,
                              gnutls_privkey_t *key)
{
    (void)session;
    (void)authorities;
    (void)n_authorities;
    (void)algorithms;
    (void)n_algorithms;
    struct identity *identity = atomic_load(&shown);
    *chain = identity->chain;
    *n = identity->n;
    *key = identity->key;
    return 0;
}

void ica_http_certificate_forget(void)
{
    struct identity *identity = atomic_exchange(&shown, NULL);
    while (identity) {
        struct identity *older = identity->older;
        destroy(identity);
        identity = older;
    }
}
