/* SPDX-License-Identifier: Apache-2.0 */
/* A point in the plane. */
#ifndef ICA_DOMAIN_MAP_POINT_H
#define ICA_DOMAIN_MAP_POINT_H

struct ica_point {
    double x;
    double y;
};

#endif
