# SPDX-License-Identifier: GPL-3.0-or-later
#
# The third-party libraries of the program, as the targets recoup_sqlite, recoup_gsl,
# recoup_jansson, recoup_codecs and recoup_zlib.
#
# Most commands need none of them, but every start would load them as shared libraries: about 1 ms
# of the 3 ms that a trivial run may take. Static archives are therefore preferred. zlib is the
# exception, because Debian requires that its security fixes reach every program.
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3>=3.37) # tables are STRICT
pkg_check_modules(GSL REQUIRED IMPORTED_TARGET gsl)
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(SNAPPY REQUIRED IMPORTED_TARGET snappy)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)

# recoup_prefer_archives(TARGET PACKAGES NAMES): the archives libNAME.a if all exist, otherwise the
# libraries that pkg-config names for PACKAGES.
function(recoup_prefer_archives target packages names)
    add_library(${target} INTERFACE)
    foreach(package ${packages})
        list(APPEND folders ${${package}_LIBDIR})
        list(APPEND shared PkgConfig::${package})
        list(APPEND needed ${${package}_LIBRARIES})
        target_include_directories(${target} INTERFACE ${${package}_INCLUDE_DIRS})
    endforeach()
    foreach(name ${names})
        find_library(RECOUP_ARCHIVE_${name} lib${name}.a
            HINTS ${folders} ${CMAKE_C_IMPLICIT_LINK_DIRECTORIES})
        mark_as_advanced(RECOUP_ARCHIVE_${name})
        if(NOT RECOUP_ARCHIVE_${name} OR NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
            target_link_libraries(${target} INTERFACE ${shared})
            return()
        endif()
        list(APPEND archives ${RECOUP_ARCHIVE_${name}})
    endforeach()
    # An archive does not bring its own dependencies, such as xxHash for the LZ4 of Debian 13.
    list(REMOVE_ITEM needed ${names} m)
    target_link_libraries(${target} INTERFACE ${archives} ${needed} m dl pthread)
endfunction()

recoup_prefer_archives(recoup_sqlite SQLITE sqlite3)
recoup_prefer_archives(recoup_gsl GSL "gsl;gslcblas")
recoup_prefer_archives(recoup_jansson JANSSON jansson)
recoup_prefer_archives(recoup_codecs "ZSTD;LZ4;SNAPPY" "zstd;lz4;snappy;stdc++")
find_library(RECOUP_UNISTRING NAMES libunistring.a unistring REQUIRED)
target_link_libraries(recoup_codecs INTERFACE ${RECOUP_UNISTRING})
target_include_directories(recoup_codecs INTERFACE ${RECOUP_UNISTRING_INCLUDE})
add_library(recoup_zlib ALIAS PkgConfig::ZLIB)
