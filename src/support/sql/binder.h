/* SPDX-License-Identifier: Apache-2.0 */
/* Binding the parameters of a statement one after the other, from ?1 on. Nothing is copied. */
#ifndef ICA_SUPPORT_SQL_BINDER_H
#define ICA_SUPPORT_SQL_BINDER_H

#include "support/sql/statement.h"

struct ica_binder {
    struct ica_statement *statement;
    int last; /* the parameter that was bound last; starts at 0 */
};

static inline void ica_binder_int(struct ica_binder *binder, int64_t value)
{
    ica_bind_int(binder->statement, ++binder->last, value);
}

static inline void ica_binder_bool(struct ica_binder *binder, bool value)
{
    ica_bind_bool(binder->statement, ++binder->last, value);
}

static inline void ica_binder_double(struct ica_binder *binder, double value)
{
    ica_bind_double(binder->statement, ++binder->last, value);
}

static inline void ica_binder_text(struct ica_binder *binder, const char *text)
{
    ica_bind_text(binder->statement, ++binder->last, text);
}

/* Never NULL: no bytes make an empty blob. */
static inline void ica_binder_blob(struct ica_binder *binder, const void *bytes, size_t size)
{
    ica_bind_blob(binder->statement, ++binder->last, size ? bytes : "", size);
}

#endif
