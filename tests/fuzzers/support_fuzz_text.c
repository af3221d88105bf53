// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz_text.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz.h"

char *fuzz_text(const uint8_t *data, size_t size)
{
    char *text = malloc(size + 1);

    FUZZ_REQUIRE(text != NULL);
    for (size_t i = 0; i < size; i++) {
        text[i] = data[i] == '/' ? '_' : (char)data[i];
    }
    text[size] = '\0';
    return text;
}

void fuzz_messages(const struct scenario_message *messages, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        size_t size = scenario_message_format(&messages[i], NULL, NULL, 0);
        char *text = malloc(size + 1);

        FUZZ_REQUIRE(messages[i].text != NULL && messages[i].text[0] != '\0');
        FUZZ_REQUIRE((messages[i].line == 0) == (messages[i].column == 0));
        FUZZ_REQUIRE(text != NULL);
        FUZZ_REQUIRE(scenario_message_format(&messages[i], NULL, text, size + 1) == size);
        for (size_t k = 0; k < size; k++) {
            FUZZ_REQUIRE((unsigned char)text[k] >= 0x20 || text[k] == '\n');
        }
        free(text);
    }
}
