# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(charts)
target_link_libraries(charts PUBLIC database PRIVATE recoup_sqlite recoup_gsl)
target_compile_definitions(charts PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
set(web ${CMAKE_CURRENT_SOURCE_DIR}/web)
recoup_embed(charts charts/web/web.h
    web_figure_css=${web}/figure.css web_page_css=${web}/page.css web_page_js=${web}/page.js)
