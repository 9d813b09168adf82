/* SPDX-License-Identifier: Apache-2.0 */
/* How the gallery looks. The build takes it from the web client (cmake/GalleryStyle.cmake). */
#ifndef ICA_ADAPTERS_REPORTS_GALLERY_PAGE_STYLE_H
#define ICA_ADAPTERS_REPORTS_GALLERY_PAGE_STYLE_H

extern const char ica_gallery_style[]; /* CSS */

#endif
