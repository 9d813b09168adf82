/* SPDX-License-Identifier: Apache-2.0 */
/* The options that only the command line has; those of grouping are shared with the HTTP API
 * (application/runs/grouping_options.h). Whoever adds one writes a member of struct ica_settings
 * and a row here; parsing, environment, config file and help follow. */
#include "cli/option.h"

#include "application/search/image_search.h"
#include "base/log.h"
#include "cli/quality_list.h"
#include "domain/access/access_key.h"
#include "domain/image/image.h"
#include "ports/executor.h"
#include "ports/inference.h"

#define CLUSTER     (1u << ICA_COMMAND_CLUSTER)
#define EMBED       (1u << ICA_COMMAND_EMBED)
#define ISSUES      (1u << ICA_COMMAND_ISSUES)
#define SEARCH      (1u << ICA_COMMAND_SEARCH)
#define INDEX       (1u << ICA_COMMAND_INDEX)
#define COLLECTIONS (1u << ICA_COMMAND_COLLECTIONS)
#define SERVE       (1u << ICA_COMMAND_SERVE)
#define WORKER      (1u << ICA_COMMAND_WORKER)
#define HEALTH      (1u << ICA_COMMAND_HEALTH)
#define DOCTOR      (1u << ICA_COMMAND_DOCTOR)
#define MODELS      (1u << ICA_COMMAND_MODELS)
#define CONCEPTS    (1u << ICA_COMMAND_CONCEPTS)
#define KEYS        (1u << ICA_COMMAND_KEYS)
#define ANY         ((1u << ICA_COMMAND_COUNT) - 1)

#define INTO(member) .offset = offsetof(struct ica_settings, member)

static const struct ica_choice log_levels[] = {
    {"error", ICA_LOG_ERROR},
    {"warning", ICA_LOG_WARNING},
    {"info", ICA_LOG_INFO},
    {"debug", ICA_LOG_DEBUG},
    {0},
};

static const struct ica_choice log_formats[] = {
    {"text", ICA_LOG_TEXT},
    {"json", ICA_LOG_JSON},
    {0},
};

static const struct ica_choice precisions[] = {
    {"auto", ICA_PRECISION_AUTO},
    {"f32", ICA_PRECISION_F32},
    {"bf16", ICA_PRECISION_BF16},
    {"int8", ICA_PRECISION_INT8},
    {0},
};

static const struct ica_choice pixels_choices[] = {
    {"fast", false},
    {"exact", true},
    {0},
};

static const struct ica_choice sidecar_namings[] = {
    {"auto", ICA_SIDECAR_NAMES_AUTO},
    {"full", ICA_SIDECAR_NAMES_FULL},
    {"lightroom", ICA_SIDECAR_NAMES_LIGHTROOM},
    {0},
};

static const struct ica_choice sandbox_uses[] = {
    {"auto", ICA_SANDBOX_AUTO},
    {"on", ICA_SANDBOX_ON},
    {"off", ICA_SANDBOX_OFF},
    {0},
};

/* clang-format off */
const struct ica_option ica_options[] = {
    {.name = "recursive", .letter = 'r', .type = ICA_OPTION_FLAG, INTO(recursive),
     .commands = CLUSTER | EMBED | ISSUES | SEARCH | INDEX | CONCEPTS, .group = "Which files",
     .help = "descend into the folders of a folder; else only the files directly in it count"},
    {.name = "exclude", .type = ICA_OPTION_PATTERNS, INTO(excluded),
     .commands = CLUSTER | COLLECTIONS | EMBED | ISSUES | SEARCH | INDEX | SERVE | WORKER | CONCEPTS, .group = "Which files", .argument = "PATTERN",
     .help = "leave out files and folders of that name, such as \"*.gif\" or raw; may be given several "
             "times, see below"},
    {.name = "max-images", .type = ICA_OPTION_NUMBER, INTO(max_images),
     .commands = CLUSTER | EMBED | ISSUES | CONCEPTS, .group = "Which files", .argument = "N",
     .fallback = ICA_TEXT_OF(ICA_MAX_IMAGES), .min = 1, .max = ICA_MAX_IMAGES,
     .help = "refuse more images than this"},
    {.name = "max-images", .type = ICA_OPTION_NUMBER, INTO(max_images),
     .commands = SERVE, .group = "Which files", .argument = "N",
     .fallback = "10000", .min = 1, .max = ICA_MAX_IMAGES,
     .help = "refuse requests with more images than this"},
    {.name = "max-file-size", .type = ICA_OPTION_SIZE, INTO(max_file_size_bytes),
     .commands = CLUSTER | COLLECTIONS | EMBED | ISSUES | SEARCH | INDEX | CONCEPTS, .group = "Which files", .argument = "SIZE",
     .fallback = "1G", .min = 1, .max = UINT64_C(1) << 36,
     .help = "do not read larger files"},
    {.name = "max-file-size", .type = ICA_OPTION_SIZE, INTO(max_file_size_bytes),
     .commands = SERVE | WORKER, .group = "Which files", .argument = "SIZE",
     .fallback = "32M", .min = 1, .max = UINT64_C(1) << 36,
     .help = "do not take larger files"},
    {.name = "max-pixels", .type = ICA_OPTION_NUMBER, INTO(max_pixels),
     .commands = CLUSTER | COLLECTIONS | EMBED | ISSUES | SEARCH | INDEX | SERVE | WORKER | CONCEPTS, .group = "Which files", .argument = "N",
     .fallback = ICA_TEXT_OF(ICA_DEFAULT_MAX_PIXELS),
     .min = 1, .max = (uint64_t)ICA_MAX_SIDE * ICA_MAX_SIDE,
     .help = "do not decode images of more pixels (width times height)"},
    {.name = "sandbox", .type = ICA_OPTION_CHOICE, INTO(sandbox),
     .commands = CLUSTER | COLLECTIONS | EMBED | ISSUES | SEARCH | INDEX | CONCEPTS, .group = "Which files", .argument = "NAME",
     .fallback = "off", .choices = sandbox_uses,
     .help = "decode images in processes that can reach neither files nor the network; if the system "
             "has no means for that, auto warns and on fails"},
    {.name = "sandbox", .type = ICA_OPTION_CHOICE, INTO(sandbox),
     .commands = SERVE | WORKER | DOCTOR, .group = "Which files", .argument = "NAME",
     .fallback = "auto", .choices = sandbox_uses,
     .help = "decode images in processes that can reach neither files nor the network; if the system "
             "has no means for that, auto warns and on fails"},

    {.name = "image", .letter = 'i', .type = ICA_OPTION_TEXT, INTO(image),
     .commands = SEARCH, .group = "Searching", .argument = "FILE",
     .help = "find what looks like this image, instead of what fits words"},
    {.name = "limit", .letter = 'n', .type = ICA_OPTION_NUMBER, INTO(limit),
     .commands = SEARCH | COLLECTIONS, .group = "Searching", .argument = "N",
     .fallback = "20", .min = 1, .max = ICA_MAX_SEARCH_HITS,
     .help = "give so many images at most, the nearest first"},
    {.name = "threshold", .type = ICA_OPTION_REAL, INTO(threshold),
     .commands = SEARCH | COLLECTIONS, .group = "Searching", .argument = "X",
     .fallback = "-1", .min = -1, .max = 1,
     .help = "leave out images with a lower score; with -1 a text search leaves out what does not "
             "match, and other searches nothing",
     .details = "A text search scores from 0 to 1. A search by image, or with a `--model` that has a "
                "text encoder, scores by cosine."},
    {.name = "language", .type = ICA_OPTION_CHOICE, INTO(grouping.language),
     .commands = SEARCH, .group = "Searching", .argument = "CODE",
     .fallback = "en", .choices = ica_languages,
     .help = "the language of the words, where they fit several: English, Portuguese or Spanish"},
    {.name = "no-update", .type = ICA_OPTION_FLAG, INTO(no_update),
     .commands = SEARCH, .group = "Searching",
     .help = "search what the index has, without looking whether files have changed"},
    {.name = "forget-missing", .type = ICA_OPTION_FLAG, INTO(forget_missing),
     .commands = INDEX | COLLECTIONS, .group = "Searching",
     .help = "forget files that are gone even if they are nearly all of a folder; without, `update` "
             "keeps what is known of them, in case a disk is not mounted"},
    {.name = "index", .type = ICA_OPTION_TEXT, INTO(index),
     .commands = SEARCH | INDEX | SERVE | DOCTOR, .group = "Searching", .argument = "FILE",
     .help = "where the vectors of searched folders are kept, if not with the user's data"},

    {.name = "collections", .type = ICA_OPTION_TEXT, INTO(collections),
     .commands = COLLECTIONS | SERVE | WORKER | DOCTOR | KEYS, .group = "Collections", .argument = "DIR",
     .help = "where collections are kept, if not with the user's data: a folder, or "
             "postgres://USER@HOST/DATABASE"},
    {.name = "blobs", .type = ICA_OPTION_TEXT, INTO(blobs),
     .commands = COLLECTIONS | SERVE | WORKER | DOCTOR, .group = "Collections", .argument = "PLACE",
     .help = "keep uploaded images in s3://BUCKET/PREFIX or in this folder, instead of with the "
             "collections; S3 is configured by the AWS_* variables"},
    {.name = "server", .type = ICA_OPTION_TEXT, INTO(server),
     .commands = COLLECTIONS | KEYS, .group = "Collections", .argument = "URL",
     .help = "work on the collections of a running server, such as http://nas:8001, instead of those "
             "here; folders are its own then. Also for `keys rotate`"},
    {.name = "key-file", .type = ICA_OPTION_TEXT, INTO(key_file),
     .commands = COLLECTIONS | KEYS, .group = "Collections", .argument = "FILE",
     .help = "read the key that the server asks for from FILE; without, it is what the variable "
             "ICA_KEY holds"},
    {.name = "rest", .type = ICA_OPTION_FLAG, INTO(rest), .commands = COLLECTIONS,
     .group = "Collections",
     .help = "duplicates: print only the photos that need not be kept, a path a line"},
    {.name = "move-rest", .type = ICA_OPTION_TEXT, INTO(move_rest), .commands = COLLECTIONS,
     .group = "Collections", .argument = "DIR",
     .help = "duplicates: move those photos, with what belongs to them, to the same places below DIR"},
    {.name = "path-column", .type = ICA_OPTION_TEXT, INTO(path_column), .commands = COLLECTIONS,
     .group = "Collections", .argument = "TITLE",
     .help = "import: the column of paths, if it is not called path, filename, image or the like"},
    {.name = "label-column", .type = ICA_OPTION_TEXT, INTO(label_column), .commands = COLLECTIONS,
     .group = "Collections", .argument = "TITLE",
     .help = "import: the column of labels, if it is not called label, cluster, class or the like"},
    {.name = "sidecar-names", .type = ICA_OPTION_CHOICE, INTO(sidecar_names), .commands = COLLECTIONS,
     .group = "Collections", .argument = "NAME", .fallback = "auto", .choices = sidecar_namings,
     .help = "sidecars: full is IMG.JPG.xmp, lightroom is IMG.xmp; auto is the name of the photo's "
             "current sidecar, else full"},
    {.name = "accept", .type = ICA_OPTION_TEXT, INTO(accept), .commands = COLLECTIONS,
     .group = "Collections", .argument = "LIST",
     .help = "clean-up: set aside what is suggested of duplicates,bursts,bad_shots, or all; no file is moved"},
    {.name = "move-to", .type = ICA_OPTION_TEXT, INTO(move_to), .commands = COLLECTIONS,
     .group = "Collections", .argument = "DIR",
     .help = "clean-up: move the photos that you set aside, with their related files, to the same paths below DIR"},
    {.name = "move-back", .type = ICA_OPTION_TEXT, INTO(move_back), .commands = COLLECTIONS,
     .group = "Collections", .argument = "DIR",
     .help = "duplicates, clean-up: undo every move to DIR; no file is overwritten"},
    {.name = "share-collections", .type = ICA_OPTION_FLAG, INTO(share_collections),
     .commands = SERVE, .group = "Collections",
     .help = "keep collections also where other machines can reach the server: everybody there may "
             "see, change and remove them"},
    {.name = "no-jobs", .type = ICA_OPTION_FLAG, INTO(no_jobs),
     .commands = SERVE, .group = "Collections",
     .help = "only queue the jobs of collections; `image-cluster-ai worker` runs them"},
    {.name = "no-background-embedding", .type = ICA_OPTION_FLAG, INTO(no_background_embedding),
     .commands = SERVE | WORKER, .group = "Collections",
     .help = "do not embed the images of collections and the library with SigLIP when there is "
             "nothing else to do; text search is then less accurate"},
    {.name = "job-lease", .type = ICA_OPTION_NUMBER, INTO(job_lease_s),
     .commands = SERVE | WORKER, .group = "Collections", .argument = "SECONDS",
     .fallback = "15", .min = 2, .max = 3600,
     .help = "another process takes over a job of this one after so long without a heartbeat"},
    {.name = "name", .type = ICA_OPTION_TEXT, INTO(name),
     .commands = COLLECTIONS, .group = "Collections", .argument = "NAME",
     .help = "what a new collection is called, if not like its folder"},
    {.name = "grouping", .type = ICA_OPTION_TEXT, INTO(grouping_name),
     .commands = COLLECTIONS, .group = "Collections", .argument = "NAME",
     .help = "the grouping to use, by name or number; by default the first"},
    {.name = "embeddings", .type = ICA_OPTION_TEXT, INTO(embeddings),
     .commands = COLLECTIONS, .group = "Collections", .argument = "MODEL",
     .fallback = "",
     .help = "for `add` and `regroup`: group by the embeddings of this installed model, also images "
             "that come later"},

    {.name = "model", .type = ICA_OPTION_TEXT, INTO(model),
     .commands = CLUSTER | COLLECTIONS | EMBED | SERVE | WORKER | CONCEPTS | DOCTOR, .group = "Model and descriptions", .argument = "NAME",
     .fallback = "",
     .help = "what looks at the images; `image-cluster-ai models` lists them and marks the default"},
    {.name = "model", .type = ICA_OPTION_TEXT, INTO(model),
     .commands = SEARCH | INDEX, .group = "Model and descriptions", .argument = "NAME",
     .help = "what looks at the images; without, the one that the folder is indexed with if it will "
             "do, or else another that is installed and does: words need one that reads them"},
    {.name = "pixels", .type = ICA_OPTION_CHOICE, INTO(exact_pixels),
     .commands = CLUSTER | COLLECTIONS | EMBED | SERVE | WORKER | CONCEPTS, .group = "Model and descriptions", .argument = "NAME",
     .fallback = "fast", .choices = pixels_choices,
     .help = "how images are shrunk for the model: fast lets the decoder help; exact is as PyTorch's "
             "transforms, slower for large photos"},
    {.name = "phrases", .type = ICA_OPTION_TEXT, INTO(phrases),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Model and descriptions", .argument = "FILE",
     .help = "zero-shot: describe each group by the phrase of FILE, one a line, that fits best, such as "
             "\"running shoes\""},
    {.name = "detailed-captions", .type = ICA_OPTION_FLAG, INTO(detailed_captions),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Model and descriptions",
     .help = "florence: tell all that the pictures show, not only the most striking"},
    {.name = "own-concepts", .type = ICA_OPTION_TEXT, INTO(own_concepts),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER | CONCEPTS, .group = "Model and descriptions", .argument = "FILE",
     .help = "what `image-cluster-ai concepts add` has taught, if not with the user's data"},
    {.name = "threads", .type = ICA_OPTION_NUMBER, INTO(threads),
     .commands = CLUSTER | COLLECTIONS | EMBED | ISSUES | SEARCH | INDEX | SERVE | WORKER | CONCEPTS | DOCTOR, .group = "Model and descriptions", .argument = "N",
     .fallback = "0", .min = 0, .max = ICA_MAX_THREADS,
     .help = "how many work at once; 0 means one per processor"},

    {.name = "device", .type = ICA_OPTION_TEXT, INTO(device),
     .commands = CLUSTER | COLLECTIONS | EMBED | SEARCH | INDEX | SERVE | WORKER | CONCEPTS | DOCTOR, .group = "Model and descriptions", .argument = "NAME",
     .fallback = "auto",
     .help = "what computes the models: cpu, gpu, gpu.1 ..., or auto, a graphics processor where the "
             "engine has one; `image-cluster-ai models devices` lists them"},
    {.name = "precision", .type = ICA_OPTION_CHOICE, INTO(precision),
     .commands = CLUSTER | COLLECTIONS | EMBED | SEARCH | INDEX | SERVE | WORKER | CONCEPTS | DOCTOR, .group = "Model and descriptions", .argument = "NAME",
     .fallback = "auto", .choices = precisions,
     .help = "of the models' numbers: auto takes the fastest that model and device have (int8, bf16), "
             "f32 gives the same vectors everywhere"},
    {.name = "model-memory", .type = ICA_OPTION_SIZE, INTO(model_memory_bytes),
     .commands = CLUSTER | COLLECTIONS | EMBED | SEARCH | INDEX | SERVE | WORKER | CONCEPTS, .group = "Model and descriptions", .argument = "SIZE",
     .fallback = "0", .min = 0, .max = UINT64_C(1) << 42,
     .help = "the files of all loaded models may have so many bytes together; one that is needed "
             "pushes out the one idle for longest; 0 is no limit"},
    {.name = "model-idle", .type = ICA_OPTION_NUMBER, INTO(model_idle_s),
     .commands = SERVE | WORKER, .group = "Model and descriptions", .argument = "SECONDS",
     .fallback = "0", .min = 0, .max = 1000000,
     .help = "unload a model that nobody used for so long; it comes back when it is wanted; 0 never "
             "does"},

    {.name = "openai-url", .type = ICA_OPTION_TEXT, INTO(openai_url),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "URL",
     .help = "address of a server with OpenAI's API (llama.cpp, Ollama, vLLM, hosted), such as "
             "http://localhost:8080/v1; what --describer openai shows it leaves this machine"},
    {.name = "openai-model", .type = ICA_OPTION_TEXT, INTO(openai_model),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "NAME",
     .help = "which of the server's models to ask, if it does not choose itself"},
    {.name = "openai-key-file", .type = ICA_OPTION_TEXT, INTO(openai_key_file),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "FILE",
     .help = "read the server's key from FILE; without, it is what the variable OPENAI_API_KEY holds"},
    {.name = "openai-prompt", .type = ICA_OPTION_TEXT, INTO(openai_prompt),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "FILE",
     .help = "ask what FILE says instead of for a short phrase; {language} and {images} in it are "
             "replaced"},
    {.name = "openai-images", .type = ICA_OPTION_NUMBER, INTO(openai_images),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "N",
     .fallback = "3", .min = 1, .max = 8,
     .help = "show at most so many images of a group"},
    {.name = "openai-image-side", .type = ICA_OPTION_NUMBER, INTO(openai_image_side),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "PIXELS",
     .fallback = "512", .min = 64, .max = 1024,
     .help = "shrink them until the longer side is no more than this"},
    {.name = "openai-parallel", .type = ICA_OPTION_NUMBER, INTO(openai_parallel),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "N",
     .fallback = "4", .min = 1, .max = 32,
     .help = "ask about so many groups at once"},
    {.name = "openai-timeout", .type = ICA_OPTION_NUMBER, INTO(openai_timeout_s),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "SECONDS",
     .fallback = "60", .min = 1, .max = 3600,
     .help = "wait no longer for an answer; for the first one, as long as all attempts together"},
    {.name = "openai-retries", .type = ICA_OPTION_NUMBER, INTO(openai_retries),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "N",
     .fallback = "3", .min = 0, .max = 10,
     .help = "ask again so often about a group when the server is busy or fails"},
    {.name = "openai-budget", .type = ICA_OPTION_NUMBER, INTO(openai_budget),
     .commands = CLUSTER | COLLECTIONS | SERVE | WORKER, .group = "Captioning server", .argument = "N",
     .fallback = "500", .min = 1, .max = 1000000,
     .help = "send no more requests in one run, retries included; what is left is described by concepts"},

    {.name = "format", .letter = 'f', .type = ICA_OPTION_TEXT, INTO(format),
     .commands = CLUSTER | COLLECTIONS | MODELS, .group = "Output", .argument = "NAME",
     .fallback = "table",
     .help = "what goes to standard output: table is for people, json, csv and ndjson are for "
             "programs (json is the document that the HTTP API answers), csv-excel is csv that Excel "
             "opens with its accents, html is the gallery, coco and fiftyone are for training data; models "
             "list and show know table and json"},
    {.name = "format", .letter = 'f', .type = ICA_OPTION_TEXT, INTO(format),
     .commands = SEARCH, .group = "Output", .argument = "NAME",
     .fallback = "table",
     .help = "what goes to standard output: table is for people, json and ndjson are for programs, "
             "paths is a path a line, html is the gallery"},
    {.name = "format", .letter = 'f', .type = ICA_OPTION_TEXT, INTO(format),
     .commands = ISSUES, .group = "Output", .argument = "NAME",
     .fallback = "table", .choices = ica_list_formats,
     .help = "table is for people, json and csv are for programs"},
    {.name = "format", .letter = 'f', .type = ICA_OPTION_TEXT, INTO(format),
     .commands = INDEX | CONCEPTS | KEYS, .group = "Output", .argument = "NAME",
     .fallback = "table",
     .help = "output format of `list`: table, json or csv"},
    {.name = "flag", .type = ICA_OPTION_TEXT, INTO(flag),
     .commands = ISSUES | COLLECTIONS, .group = "Output", .argument = "LIST",
     .help = "issues: list only images with one of these quality flags, such as blurred,dark"},
    {.name = "json", .type = ICA_OPTION_FLAG, INTO(json), .commands = DOCTOR, .group = "Output",
     .help = "what was found as a JSON document, for programs"},
    {.name = "null", .letter = '0', .type = ICA_OPTION_FLAG, INTO(ends_in_0),
     .commands = SEARCH, .group = "Output",
     .help = "with --format paths: end each path with a 0 byte instead of a line end, for xargs -0"},
    {.name = "gallery", .letter = 'g', .type = ICA_OPTION_TEXT, INTO(gallery),
     .commands = CLUSTER | COLLECTIONS, .group = "Output", .argument = "FILE.html",
     .help = "write a page that shows the groups; one file, opens without a network"},
    {.name = "gallery", .letter = 'g', .type = ICA_OPTION_TEXT, INTO(gallery),
     .commands = SEARCH, .group = "Output", .argument = "FILE.html",
     .help = "write a page that shows the images; one file, opens without a network"},
    {.name = "copy-to", .type = ICA_OPTION_TEXT, INTO(copy_to),
     .commands = CLUSTER | COLLECTIONS, .group = "Output", .argument = "DIR",
     .help = "copy the images into DIR (new or empty), one folder per group, such as \"00 black shoes\", "
             "and \"unclustered\" for those in none, with what belongs to them (.xmp, .aae, .mov, camera "
             "RAW); events get folders such as \"2025-07-12 Lisbon\", with their videos; what was stopped "
             "goes on with the same command"},
    {.name = "link-to", .type = ICA_OPTION_TEXT, INTO(link_to),
     .commands = CLUSTER | COLLECTIONS, .group = "Output", .argument = "DIR",
     .help = "the same with symbolic links instead of copies"},

    {.name = "copy-to", .type = ICA_OPTION_TEXT, INTO(copy_to),
     .commands = SEARCH, .group = "Output", .argument = "DIR",
     .help = "copy the images that are found, with what belongs to them, into DIR (new or empty)"},
    {.name = "link-to", .type = ICA_OPTION_TEXT, INTO(link_to),
     .commands = SEARCH, .group = "Output", .argument = "DIR",
     .help = "the same with symbolic links instead of copies"},
    {.name = "preset", .type = ICA_OPTION_TEXT, INTO(preset),
     .commands = MODELS, .group = "Adding a model", .argument = "NAME",
     .help = "how its pictures are prepared: dinov2, dinov2-poc, clip, siglip, siglip2, mobileclip "
             "or imagenet, if the file's name does not tell"},
    {.name = "name", .type = ICA_OPTION_TEXT, INTO(name),
     .commands = MODELS, .group = "Adding a model", .argument = "NAME",
     .help = "what to call it, if not as its file or its folder"},
    {.name = "text", .type = ICA_OPTION_TEXT, INTO(text),
     .commands = MODELS, .group = "Adding a model", .argument = "FILE",
     .help = "the graph of its text tower, which reads words"},
    {.name = "tokenizer", .type = ICA_OPTION_TEXT, INTO(tokenizer),
     .commands = MODELS, .group = "Adding a model", .argument = "FILE",
     .help = "the text tower's tokenizer.json"},
    {.name = "output", .type = ICA_OPTION_TEXT, INTO(output),
     .commands = MODELS, .group = "Adding a model", .argument = "NAME",
     .help = "the graph's output that is the embedding, if not the one that is found"},
    {.name = "licence", .type = ICA_OPTION_TEXT, INTO(licence),
     .commands = MODELS, .group = "Adding a model", .argument = "TEXT",
     .help = "under which it may be used"},
    {.name = "model-version", .type = ICA_OPTION_TEXT, INTO(model_version),
     .commands = MODELS, .group = "Adding a model", .argument = "TEXT",
     .help = "which of its versions it is, if not 1"},
    {.name = "title", .type = ICA_OPTION_TEXT, INTO(title),
     .commands = MODELS, .group = "Adding a model", .argument = "TEXT",
     .help = "a line about it for people"},
    {.name = "max-model-size", .type = ICA_OPTION_SIZE, INTO(max_model_bytes),
     .commands = MODELS, .group = "Pulling and removing a model", .argument = "SIZE",
     .fallback = "4G", .min = 1, .max = UINT64_C(1) << 40,
     .help = "pull no larger file where the manifest does not know its size"},
    {.name = "fail-fast", .type = ICA_OPTION_FLAG, INTO(fail_fast),
     .commands = MODELS, .group = "Pulling and removing a model",
     .help = "give up within seconds if the server is unreachable, busy or silent"},
    {.name = "trust", .type = ICA_OPTION_FLAG, INTO(trust),
     .commands = MODELS, .group = "Pulling and removing a model",
     .help = "take pulled files whose hash the manifest does not know without asking"},
    {.name = "force", .type = ICA_OPTION_FLAG, INTO(force),
     .commands = MODELS, .group = "Pulling and removing a model",
     .help = "remove a model even if it is the default"},
    {.name = "force", .type = ICA_OPTION_FLAG, INTO(force),
     .commands = COLLECTIONS, .group = "Backups",
     .help = "backup: replace the earlier backup in DIR; restore: accept one that lacks files or "
             "fails its checksum"},
    {.name = "from-blobs", .type = ICA_OPTION_TEXT, INTO(from_blobs),
     .commands = COLLECTIONS, .group = "Migration", .argument = "PLACE",
     .help = "where the source keeps uploaded images; by default in its folder, or for PostgreSQL "
             "at --blobs"},
    {.name = "to-blobs", .type = ICA_OPTION_TEXT, INTO(to_blobs),
     .commands = COLLECTIONS, .group = "Migration", .argument = "PLACE",
     .help = "the same for the target"},

    {.name = "library", .type = ICA_OPTION_TEXT, INTO(library),
     .commands = SERVE, .group = "Server", .argument = "DIR",
     .help = "keep the images in DIR, with the folders in it, indexed and answer searches for them "
             "(GET /v1/search)"},
    {.name = "library-interval", .type = ICA_OPTION_NUMBER, INTO(library_interval_s),
     .commands = SERVE | WORKER, .group = "Server", .argument = "SECONDS",
     .fallback = "300", .min = 1, .max = 1000000,
     .help = "check the library and the folders of collections for changes this often"},
    {.name = "listen", .type = ICA_OPTION_TEXT, INTO(listen),
     .commands = SERVE | HEALTH | DOCTOR, .group = "Server", .argument = "ADDRESS",
     .fallback = "127.0.0.1",
     .help = "network address of the server; 0.0.0.0 serves the whole network"},
    {.name = "port", .letter = 'p', .type = ICA_OPTION_NUMBER, INTO(port),
     .commands = SERVE | HEALTH | DOCTOR, .group = "Server", .argument = "N",
     .fallback = "8001", .min = 0, .max = 65535,
     .help = "port of the API; 0 takes a free one"},
    {.name = "web-port", .type = ICA_OPTION_NUMBER, INTO(web_port),
     .commands = SERVE | DOCTOR, .group = "Server", .argument = "N",
     .fallback = "8082", .min = 0, .max = 65535,
     .help = "port of the web client; 0 takes a free one"},
    {.name = "max-request-size", .type = ICA_OPTION_SIZE, INTO(max_request_size_bytes),
     .commands = SERVE, .group = "Server", .argument = "SIZE",
     .fallback = "2G", .min = 1024, .max = UINT64_C(1) << 40,
     .help = "refuse larger requests"},
    {.name = "url-hosts", .type = ICA_OPTION_TEXT, INTO(url_hosts),
     .commands = SERVE, .group = "Server", .argument = "HOSTS",
     .help = "let requests name images by `url` on these hosts, such as \"img.example.com, "
             "*.example.org\"; only public addresses are asked, and others that are listed, such as "
             "192.168.1.5:9000"},
    {.name = "url-timeout", .type = ICA_OPTION_NUMBER, INTO(url_timeout_s),
     .commands = SERVE, .group = "Server", .argument = "SECONDS",
     .fallback = "30", .min = 1, .max = 3600,
     .help = "wait no longer for such an image"},
    {.name = "max-requests", .type = ICA_OPTION_NUMBER, INTO(max_requests),
     .commands = SERVE, .group = "Server", .argument = "N",
     .fallback = "8", .min = 1, .max = 1000,
     .help = "how many requests are grouped and described at once; further ones wait in line"},
    {.name = "stop-delay", .type = ICA_OPTION_NUMBER, INTO(stop_delay_s),
     .commands = SERVE, .group = "Server", .argument = "SECONDS",
     .fallback = "0", .min = 0, .max = 86400,
     .help = "when told to stop, go on for so long while GET /readyz says that it ends, so that load "
             "balancers turn away first"},
    {.name = "stop-timeout", .type = ICA_OPTION_NUMBER, INTO(stop_timeout_s),
     .commands = SERVE, .group = "Server", .argument = "SECONDS",
     .fallback = "25", .min = 0, .max = 86400,
     .help = "how long requests that have begun may take to finish when the server is told to stop"},

    {.name = "keys", .type = ICA_OPTION_TEXT, INTO(keys),
     .commands = SERVE | KEYS | DOCTOR | COLLECTIONS, .group = "Access", .argument = "FILE",
     .help = "where the keys are that `image-cluster-ai keys` makes, if not with the user's data"},
    {.name = "read-only", .type = ICA_OPTION_FLAG, INTO(read_only),
     .commands = COLLECTIONS, .group = "Access",
     .help = "share: the key may look at the collection, but not change it"},
    {.name = "require-key", .type = ICA_OPTION_FLAG, INTO(require_key),
     .commands = SERVE, .group = "Access",
     .help = "ask for a key on this machine, too, as is right behind a proxy"},
    {.name = "tls-certificate", .type = ICA_OPTION_TEXT, INTO(tls_certificate),
     .commands = SERVE | HEALTH | DOCTOR, .group = "Access", .argument = "FILE",
     .help = "encrypt connections with this certificate and its chain, in PEM; SIGHUP reads it again"},
    {.name = "tls-key", .type = ICA_OPTION_TEXT, INTO(tls_key),
     .commands = SERVE, .group = "Access", .argument = "FILE",
     .help = "its private key, if that is not in the same file"},
    {.name = "origins", .type = ICA_OPTION_TEXT, INTO(origins),
     .commands = SERVE, .group = "Access", .argument = "LIST",
     .fallback = "*",
     .help = "web pages of these origins, such as https://photos.example.org, may use everything; "
             "with * any page may, but for what is kept"},
    {.name = "rate", .type = ICA_OPTION_NUMBER, INTO(rate),
     .commands = SERVE, .group = "Access", .argument = "N",
     .fallback = "0", .min = 0, .max = 1000000,
     .help = "take so many requests a minute from an address that comes without a key; 0 is no limit"},
    {.name = "rate", .type = ICA_OPTION_NUMBER, INTO(rate),
     .commands = KEYS, .group = "Access", .argument = "N",
     .fallback = "0", .min = 0, .max = 1000000,
     .help = "create: take so many requests a minute with the key; 0 is no limit"},
    {.name = "quota", .type = ICA_OPTION_NUMBER, INTO(quota),
     .commands = KEYS, .group = "Access", .argument = "N",
     .fallback = "0", .min = 0, .max = 1000000000,
     .help = "create: take so many images a day with the key; 0 is no limit"},
    {.name = "rights", .type = ICA_OPTION_CHOICE, INTO(rights),
     .commands = KEYS, .group = "Access", .argument = "NAME",
     .fallback = "write", .choices = ica_rights_names,
     .help = "create: what the key is for, see above"},

    {.name = "quiet", .letter = 'q', .type = ICA_OPTION_FLAG, INTO(quiet),
     .commands = CLUSTER | COLLECTIONS | EMBED | ISSUES | SEARCH | INDEX | CONCEPTS | MODELS | KEYS, .group = "Program",
     .help = "no progress, no warnings; errors only"},
    {.name = "log-level", .type = ICA_OPTION_CHOICE, INTO(log_level),
     .commands = ANY, .group = "Program", .argument = "NAME",
     .fallback = "warning", .choices = log_levels,
     .help = "how much is told on standard error"},
    {.name = "log-format", .type = ICA_OPTION_CHOICE, INTO(log_format),
     .commands = SERVE | WORKER, .group = "Program", .argument = "NAME",
     .fallback = "text", .choices = log_formats,
     .help = "text is for people, json is an object a line for programs"},
    {.name = "config", .type = ICA_OPTION_TEXT, INTO(config),
     .commands = ANY, .group = "Program", .argument = "FILE",
     .help = "read settings from FILE: one `option = value` a line; what follows # is a comment, what is in "
             "quotes is none"},
    {.name = "data-dir", .type = ICA_OPTION_TEXT, INTO(data_dir),
     .commands = ANY, .group = "Program", .argument = "DIR",
     .help = "the program's own data, if not beside the program"},
    {.name = "models-dir", .type = ICA_OPTION_TEXT, INTO(models_dir),
     .commands = ANY, .group = "Program", .argument = "DIR",
     .help = "the store of models that were pulled or added, if not in the user's data; what is not "
             "there is looked for beside the program"},
    {.name = "cache-dir", .type = ICA_OPTION_TEXT, INTO(cache_dir),
     .commands = ANY, .group = "Program", .argument = "DIR",
     .help = "where compiled models are kept, and what was found out about images"},
    {.name = "no-cache", .type = ICA_OPTION_FLAG, INTO(no_cache),
     .commands = CLUSTER | COLLECTIONS | EMBED | ISSUES | SEARCH | INDEX | SERVE | WORKER | CONCEPTS, .group = "Program",
     .help = "look at every image anew, and remember nothing of it"},
    {.name = "cache-size", .type = ICA_OPTION_SIZE, INTO(cache_size_bytes),
     .commands = CLUSTER | COLLECTIONS | EMBED | SEARCH | INDEX | SERVE | WORKER | CONCEPTS, .group = "Program", .argument = "SIZE",
     .fallback = "2G", .min = 0, .max = (double)(UINT64_C(1) << 50),
     .help = "what is remembered of images may take so much; some 33 KB an image"},
    {.name = "help", .letter = 'h', .type = ICA_OPTION_FLAG, INTO(help),
     .commands = ANY, .group = "Program",
     .help = "say what the command does and which options it has"},
    {.name = "version", .letter = 'V', .type = ICA_OPTION_FLAG, INTO(version),
     .commands = ANY, .group = "Program",
     .help = "print the program's version"},
};
/* clang-format on */

const size_t ica_n_options = sizeof ica_options / sizeof ica_options[0];
