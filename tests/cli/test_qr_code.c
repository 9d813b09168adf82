/* SPDX-License-Identifier: Apache-2.0 */
/* QR codes match those of an independent encoder, python-qrcode with mask 0. */
#include "support/cmocka_all.h"

#include <string.h>

#include "cli/qr_code.h"

static const char address[] = "http://192.168.178.20:8082";
static const char *const address_code[] = {
    "1111111000100101101111111", "1000001001000101101000001", "1011101010010011001011101",
    "1011101001001001101011101", "1011101001001111101011101", "1000001000111011101000001",
    "1111111010101010101111111", "0000000010010101000000000", "1110111110001110011000100",
    "0000010011011110001100001", "0111001100111110101110111", "0010100101101100111110010",
    "0011111110111111101101011", "0010010010110110011101001", "1001111101101010110110111",
    "0100100110100101011101010", "1011001011000111111111000", "0000000010000010100011111",
    "1111111010101111101010011", "1000001011010101100011011", "1011101010010110111110000",
    "1011101001000011110010100", "1011101010101011110011001", "1000001010010100110011010",
    "1111111010100110111100011",
};

static void test_modules(void **state)
{
    struct ica_qr_code code;
    (void)state;
    assert_true(ica_qr_code_make(address, &code));
    assert_int_equal(code.side, 25);
    for (size_t row = 0; row < code.side; row++) {
        char line[ICA_MAX_QR_SIDE + 1] = "";
        for (size_t column = 0; column < code.side; column++) {
            line[column] = code.dark[row][column] ? '1' : '0';
        }
        assert_string_equal(line, address_code[row]);
    }
}

static void test_longest(void **state)
{
    char text[ICA_MAX_QR_BYTES + 2] = "";
    struct ica_qr_code code;
    size_t n_dark = 0;
    (void)state;
    memset(text, 'z', ICA_MAX_QR_BYTES);
    assert_true(ica_qr_code_make(text, &code));
    assert_int_equal(code.side, ICA_MAX_QR_SIDE);
    for (size_t i = 0; i < code.side * code.side; i++) {
        n_dark += code.dark[i / code.side][i % code.side];
    }
    assert_int_equal(n_dark, 678);
    text[ICA_MAX_QR_BYTES] = 'z';
    assert_false(ica_qr_code_make(text, &code));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_modules),
        cmocka_unit_test(test_longest),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
