/* SPDX-License-Identifier: Apache-2.0 */
/* The lists in which XMP names people, with their places in the packet. */
#ifndef ICA_SUPPORT_XMP_XMP_PEOPLE_H
#define ICA_SUPPORT_XMP_XMP_PEOPLE_H

#include "domain/image/photo_notes.h"
#include "support/xmp/xmp_visit.h"

#define ICA_XMP_MWG      "http://www.metadataworkinggroup.com/schemas/regions/"
#define ICA_XMP_AREA     "http://ns.adobe.com/xmp/sType/Area#"
#define ICA_XMP_IPTC_EXT "http://iptc.org/std/Iptc4xmpExt/2008-02-29/"
#define ICA_XMP_OWN      "urn:image-cluster-ai:xmp/1.0/"

#define ICA_MAX_XMP_PEOPLE      2048 /* items of all lists together */
#define ICA_XMP_PERSON_KEY_SIZE (ICA_MAX_NOTE_BYTES + 32)

enum ica_people_list {
    ICA_PEOPLE_MWG,       /* mwg-rs:Regions */
    ICA_PEOPLE_MICROSOFT, /* MP:RegionInfo */
    ICA_PEOPLE_IPTC,      /* Iptc4xmpExt:PersonInImage */
    ICA_PEOPLE_ADDED,     /* ica:AddedFaces: the keys of the items that this program added */
    ICA_N_PEOPLE_LISTS,
};

struct ica_xmp_range {
    size_t begin;
    size_t end; /* 0: there is none */
};

struct ica_xmp_person {
    enum ica_people_list list;
    char name[ICA_XMP_PERSON_KEY_SIZE]; /* may be empty */
    float area[4]; /* centre and size, in fractions of the stored image; all zero for none */
    bool is_face;  /* not a pet, a focus point or a bar code */
    bool is_own;   /* this program added it, and nobody has changed it since */
    struct ica_xmp_range range; /* none unless it is an item of a list */
};

struct ica_xmp_people {
    struct ica_xmp_person *items; /* owned, in the packet's order */
    size_t n;
    struct ica_xmp_people_list {
        struct ica_xmp_range range; /* the property, with its description if that has no other */
        size_t insert_at;           /* where an item can be added; 0: nowhere */
        bool has_others;            /* it has content that is not this program's */
    } lists[ICA_N_PEOPLE_LISTS];
    struct ica_xmp_packet packet;
};

/* Whether a value of this name (xmp_visit.h) is one that ica_xmp_people_read() finds. */
bool ica_xmp_names_person(const char *field);

/* Read a packet up to its first error. False if some items did not fit. Free `out->items`. */
bool ica_xmp_people_read(struct ica_xmp_bytes packet, struct ica_xmp_people *out);

/* In the stored image; all zero for none. */
struct ica_box ica_xmp_person_box(const struct ica_xmp_person *person);

/* What stands for the item in ICA_PEOPLE_ADDED: its place and name. */
void ica_xmp_person_key(const struct ica_xmp_person *person, char key[ICA_XMP_PERSON_KEY_SIZE]);

#endif
