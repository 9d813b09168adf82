/* SPDX-License-Identifier: Apache-2.0 */
/* XML escaping, and the parser. */
#ifndef ICA_SUPPORT_XMP_XML_TEXT_H
#define ICA_SUPPORT_XMP_XML_TEXT_H

#include <expat.h>

#include "base/error.h"
#include "base/writer.h"

/* Expat 2.9 deprecates the only functions for positions that older versions have. */
#if XML_MAJOR_VERSION > 2 || XML_MINOR_VERSION >= 9
#define XML_GetCurrentByteIndex XML_GetCurrentByteIndex64
#define XML_GetCurrentByteCount XML_GetCurrentByteCount64
#endif

#define ICA_XMLNS_RDF "xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\""

/* Append UTF-8 as the content of an element. Characters that XML cannot hold are left out. */
void ica_write_xml_text(struct ica_writer *out, const char *text);

/* Append UTF-8 as an attribute's value: ="text". */
void ica_write_xml_value(struct ica_writer *out, const char *text);

#endif
