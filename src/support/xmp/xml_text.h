/* SPDX-License-Identifier: Apache-2.0 */
/* XML escaping, and the parser. */
#ifndef ICA_SUPPORT_XMP_XML_TEXT_H
#define ICA_SUPPORT_XMP_XML_TEXT_H

#include <expat.h>

#include "base/error.h"
#include "base/writer.h"

/* Where the current event begins, and how many bytes it has. Expat 2.9 deprecates these functions,
 * but their successors are missing from an older expat, which conda's Python may load instead. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
static inline size_t ica_xml_event_start(XML_Parser parser)
{
    return (size_t)XML_GetCurrentByteIndex(parser);
}

static inline size_t ica_xml_event_size(XML_Parser parser)
{
    return (size_t)XML_GetCurrentByteCount(parser);
}
#pragma GCC diagnostic pop

#define ICA_XMLNS_RDF "xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\""

/* Append UTF-8 as the content of an element. Characters that XML cannot hold are left out. */
void ica_write_xml_text(struct ica_writer *out, const char *text);

/* Append UTF-8 as an attribute's value: ="text". */
void ica_write_xml_value(struct ica_writer *out, const char *text);

#endif
