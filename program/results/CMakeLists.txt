# SPDX-License-Identifier: GPL-3.0-or-later
# One target per folder, with the same dependencies as the folders. run/ needs neither SQLite nor
# GSL, because it is also compiled for the browser.

# results_room(NAME FOLDER...): results/NAME, which may use these folders.
function(results_room name)
    recoup_room(results_${name} ${name})
    target_compile_definitions(results_${name} PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
    target_link_libraries(results_${name} PUBLIC flink_hazards)
    foreach(room ${ARGN})
        target_link_libraries(results_${name} PUBLIC results_${room})
    endforeach()
endfunction()

results_room(run)
results_room(statistics run)
results_room(database run statistics)
target_link_libraries(results_database PUBLIC scenarios_sweep)
include(RecoupDigest)
recoup_source_digest(results_database)
results_room(survey database statistics)
# web/ has no C file of its own. Its source is generated below.
add_library(results_web STATIC)
target_link_libraries(results_web PUBLIC flink_hazards PRIVATE recoup_flags)
results_room(figures survey run web)
results_room(recommend survey database statistics run)
recoup_glob(parts recommend/choice/*.c  recommend/objective/*.c
    recommend/stored/*.c)
target_sources(results_recommend PRIVATE ${parts})
target_link_libraries(results_recommend PUBLIC importers)
results_room(report figures survey recommend database run web)
results_room(play web run)
add_library(results INTERFACE)
target_link_libraries(results INTERFACE results_report results_recommend results_play )
foreach(room statistics database survey figures report recommend)
    target_link_libraries(results_${room} PRIVATE recoup_sqlite recoup_gsl)
endforeach()

# What the report page carries, as C (results/web/web.h).
set(web ${CMAKE_CURRENT_SOURCE_DIR}/web)
set(entries results_web_figure_css=${web}/figure.css results_web_page_css=${web}/page.css
    results_web_page_js=${web}/page.js)
set(inputs ${web}/figure.css ${web}/page.css ${web}/page.js)
set(embed ${PROJECT_SOURCE_DIR}/cmake/RecoupEmbed.cmake)
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/web-entries.txt CONTENT "${entries}\n")
add_custom_command(
    OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/web.c
    COMMAND ${CMAKE_COMMAND} -DOUT=${CMAKE_CURRENT_BINARY_DIR}/web.c -DHEADER=results/web/web.h
            "-DENTRIES=${entries}" -P ${embed}
    DEPENDS ${inputs} ${embed} ${CMAKE_CURRENT_BINARY_DIR}/web-entries.txt VERBATIM)
target_sources(results_web PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/web.c)

# What the page of `recoup play` is made from, as C (results/play/assets.h).
set(play ${CMAKE_CURRENT_SOURCE_DIR}/play)
set(entries results_play_html=${play}/play.html results_play_css=${play}/play.css
    results_play_js=${play}/play.js)
add_custom_command(
    OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/play.c
    COMMAND ${CMAKE_COMMAND} -DOUT=${CMAKE_CURRENT_BINARY_DIR}/play.c
            -DHEADER=results/play/assets.h "-DENTRIES=${entries}" -P ${embed}
    DEPENDS ${play}/play.html ${play}/play.css ${play}/play.js ${embed} VERBATIM)
target_sources(results_play PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/play.c)
